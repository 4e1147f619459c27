/** `diagnose` on a lab's hosts: its exit codes, its options, and the script for a host without Quorum Lab. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { missing, needs, quorumLabOrThrow, sh } from "../shell/quorum-lab.ts";

const directory = mkdtempSync(join(tmpdir(), "diagnose-"));
afterAll(() => rmSync(directory, { recursive: true, force: true }));

/** @returns the output of each step, followed by its exit code */
async function outputsOf<Name extends string>(lab: string, steps: Record<Name, string>): Promise<Record<Name, string>> {
  const script = Object.values<string>(steps).map((step) => `{ ${step}\n} 2>&1; echo "exit $?"; echo ====\n`);
  const parts = (await sh(script.join(""), "--lab", join(directory, lab))).out.split("====\n");
  return Object.fromEntries(Object.keys(steps).map((name, at) => [name, parts[at]])) as Record<Name, string>;
}

const UNTIL_HEALTHY = "for n in $(seq 40); do quorum-lab diagnose > report && break; sleep 1; done; cat report";
const MANIFEST = "/etc/kubernetes/manifests/etcd.yaml";

describe.skipIf(missing.length > 0)(`diagnose on a host${needs}`, { timeout: 600_000 }, () => {
  it("examines a new kubeadm cluster, collects no secret, and notices an empty etcd", async () => {
    await quorumLabOrThrow(["lab", "create", "k", "--labs", directory, "--template", "kubeadm", "--members", "1"]);
    const said = await outputsOf("k", {
      healthy: UNTIL_HEALTHY,
      offline: "quorum-lab diagnose --offline",
      unprivileged: "sudo -u nobody quorum-lab diagnose",
      misused: "quorum-lab diagnose --collect a.txt report",
      kept: "echo mine > notes.txt; quorum-lab diagnose --collect notes.txt; cat notes.txt",
      collected: `kubectl create secret generic a --from-literal=b=hunter2 > /dev/null
        quorum-lab diagnose --collect a.txt > /dev/null 2>&1; quorum-lab diagnose --script | ssh m1 sh > b.txt; cat a.txt b.txt`,
      keys: "sed -sn 2p /etc/kubernetes/pki/*.key /etc/kubernetes/pki/etcd/*.key; grep -h key-data /etc/kubernetes/*.conf | cut -c 120-160",
      emptied: `sed -i 's|path: /var/lib/etcd$|path: /var/lib/etcd-new|' ${MANIFEST}
        until [ -e /var/lib/etcd-new/member/wal ] && curl -sfo /dev/null http://127.0.0.1:2381/health; do sleep 1; done
        quorum-lab diagnose --collect c.txt 2> /dev/null | head -1; quorum-lab diagnose c.txt | head -1
        quorum-lab diagnose --script | sh | quorum-lab diagnose - | head -1`,
    });
    expect(said.healthy).toMatch(/^Healthy: every link works on m1\.\n/);
    expect(said.offline).toMatch(/^No broken link[^]*not checked \(offline\)[^]*exit 3\n$/);
    expect(said.unprivileged).toMatch(/Run it as root[^]*exit 2\n$/);
    expect(said.misused).toMatch(/takes no PATH[^]*exit 2\n$/);
    expect(said.kept).toMatch(/it exists, and is not an earlier file[^]*\nmine\n/);
    const keys = said.keys.split("\n").filter((line) => line.length > 12);
    expect([keys.length > 8, said.collected.match(/^@ end$/gm)?.length]).toEqual([true, 2]);
    expect(
      [...keys, "hunter2", btoa("hunter2"), "PRIVATE KEY"].filter((secret) => said.collected.includes(secret)),
    ).toEqual([]);
    expect(said.emptied).toMatch(/^(m1, etcd: etcd starts without its data: it uses \/var\/lib\/etcd-new.*\n)\1\1exit/);
  });

  it("examines a host on which systemd runs etcd", async () => {
    const said = await outputsOf("s", {
      healthy: UNTIL_HEALTHY,
      stopped: "systemctl stop etcd; quorum-lab diagnose",
      elsewhere: "for n in $(seq 20); do ssh m2 quorum-lab diagnose > report || break; sleep 1; done; cat report",
    });
    expect(said.healthy).toMatch(/^Healthy[^]*etcd +working \(3 members\)\n/);
    expect(said.stopped).toMatch(/^m1, etcd: The unit etcd.service is stopped\.[^]*exit 1\n$/);
    expect(said.elsewhere).toMatch(/^m2, etcd: etcd has a quorum, but is not in contact with its member m1/);
  });
});
