/** What the lesson on the limits of a snapshot says, compared with the terminal and the lab. */
import { expect } from "vitest";
import type { Claims, Evidence } from "../claims.ts";

type Run = Evidence["run"];

const podsOnWorker = async (run: Run): Promise<number> => (await run("m2", "crictl pods")).match(/web-/g)?.length ?? 0;

/** The keys on m1 that are those of the old cluster. */
async function oldKeys(run: Run): Promise<string[]> {
  const script = `for file in ca.key etcd/ca.key front-proxy-ca.key sa.key encryption.yaml; do
    cmp -s /etc/kubernetes/pki/$file /root/saved/pki/$file && echo $file; done`;
  return (await run("m1", script)).split("\n").filter(Boolean);
}

export const claims: Claims = {
  "Search the snapshot": async ({ output, run }) => {
    expect(output).toContain("ca.crt: found\nca.key: not found\nsa.key: not found");
    expect(await run("m1", "grep -c 'PRIVATE KEY' /root/backup.db")).toBe("0\n");
    expect(await run("m1", "auger extract -f /root/backup.db")).toContain("/configmaps/default/kube-root-ca.crt");
  },
  "Lose the disk": async ({ run }) => {
    expect(await podsOnWorker(run)).toBe(2);
    expect(await run("m1", "crictl ps -q; find /etc/kubernetes /var/lib/etcd -type f")).toBe("");
  },
  "Restore the snapshot": async ({ output, run }) => {
    expect(output).not.toContain("/etc/kubernetes");
    expect(await run("m1", "crictl ps -q; systemctl is-active kubelet")).toBe("active\n");
    const keys = await run("m1", "auger extract -f /root/backup.db");
    for (const pod of ["etcd-m1", "kube-apiserver-m1"]) expect(keys).toContain(`/registry/pods/kube-system/${pod}`);
  },
  "Generate new files": async ({ output, run }) => {
    expect(output).toMatch(/^web +2\/2/m);
    expect(output).not.toMatch(/warning/i);
    expect(await oldKeys(run)).toEqual([]);
  },
  "Read a Secret": async ({ output, run }) => {
    expect(output).toContain("identity transformer tried to read encrypted data");
    expect(await run("m1", "grep -c swordfish /root/backup.db")).toBe("0\n");
  },
  "Put back the encryption key": async ({ run }) => {
    expect(await run("m1", "kubectl get secret database -o jsonpath='{.data.password}' | base64 -d")).toBe("swordfish");
    expect(await oldKeys(run)).toEqual(["encryption.yaml"]);
  },
  "Start a pod on the worker": async ({ output, run, state, why }) => {
    // After Resume, or for a quick learner, the Leases have not expired yet.
    expect(why).toContain("**no Lease** once the last renewal is 40 seconds old");
    const newCaAt = 1000 * Number(await run("m1", "stat -c %Y /etc/kubernetes/pki/ca.crt"));
    const leases = state.controlPlane!.leases.filter(({ namespace }) => namespace === "kube-node-lease");
    expect(leases.map(({ name, durationMs, renewedAt }) => [name, durationMs, renewedAt < newCaAt + 1000])).toEqual([
      ["m1", 40_000, true],
      ["m2", 40_000, true],
    ]);
    expect(output).toMatch(/Pending .* m2 [^]*x509: certificate signed by unknown authority/);
    expect(await podsOnWorker(run)).toBe(2);
  },
  "Put back the CA": async ({ run }) => {
    expect(await podsOnWorker(run)).toBe(3);
    expect(await oldKeys(run)).toEqual(["ca.key", "encryption.yaml"]);
  },
  "Use an old token": async ({ output, run }) => {
    expect(output).toContain("You must be logged in");
    expect(await run("m1", "kubectl auth can-i list pods --as system:serviceaccount:default:ci")).toBe("yes\n");
  },
  "Put back the service account key": async ({ output, run }) => {
    expect(output.match(/^web-/gm)).toHaveLength(3);
    expect(await oldKeys(run)).toEqual(["ca.key", "sa.key", "encryption.yaml"]);
  },
};
