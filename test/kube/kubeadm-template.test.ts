/** The template `kubeadm` is what kubeadm makes, and kubeadm's runbooks work on it. */
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { PagesLab } from "../shell/pages.ts";
import { isBuilt } from "./empty-hosts.ts";

const WAIT = { timeout: 120_000, interval: 300 };

describe.skipIf(!isBuilt)("a lab of the template kubeadm (npm run build)", { timeout: 300_000 }, () => {
  let hosts: PagesLab;
  const typed = async (lines: string, host = "m1"): Promise<string> => {
    const { out, err } = await hosts.run(host, lines);
    return out + err;
  };

  beforeAll(async () => {
    hosts = await PagesLab.open({ flavour: "kubeadm", tls: true, kubernetes: true, voters: 2 });
    expect(await hosts.lab.whenFounded(240_000)).toBe(true);
  }, 300_000);
  afterAll(() => hosts.close());

  it("has kubeadm's identities, and super-admin.conf only where init ran", async () => {
    expect(await typed("kubectl auth whoami")).toMatch(/Groups +\[kubeadm:cluster-admins system:authenticated\]/);
    expect(await typed("kubectl --kubeconfig /etc/kubernetes/super-admin.conf auth whoami")).toMatch(/Groups +\[system:masters system:authenticated\]/);
    expect(await typed("openssl x509 -noout -subject -in /etc/kubernetes/pki/apiserver-kubelet-client.crt")).toContain("O = kubeadm:cluster-admins");
    expect(await typed("cd /etc/kubernetes; echo *.conf; cd", "m2")).toBe("admin.conf controller-manager.conf kubelet.conf scheduler.conf\n");
  });

  it("has a kubelet.conf that points to the kubelet's own certificate file", async () => {
    expect(await typed("grep client- /etc/kubernetes/kubelet.conf")).toBe(
      "    client-certificate: /var/lib/kubelet/pki/kubelet-client-current.pem\n    client-key: /var/lib/kubelet/pki/kubelet-client-current.pem\n",
    );
    expect(await typed("kubectl --kubeconfig /etc/kubernetes/kubelet.conf auth whoami", "m2")).toMatch(/Username +system:node:m2\n/);
  });

  it("locks admin.conf out when its binding is deleted, until super-admin.conf restores it", async () => {
    expect(await typed("kubectl delete clusterrolebinding kubeadm:cluster-admins")).toContain("deleted");
    for (const host of ["m1", "m2"])
      await expect.poll(() => typed("kubectl get nodes", host), WAIT).toContain('nodes is forbidden: User "kubernetes-admin" cannot list resource "nodes"');
    const phase = "kubeadm init phase mark-control-plane --config /etc/kubernetes/kubeadm-config.yaml";
    expect(await typed(phase, "m2")).toContain(
      "could not bootstrap the admin user in file admin.conf: the ClusterRoleBinding for the kubeadm:cluster-admins Group is missing but there is no super-admin.conf to create it",
    );
    expect(await typed(`${phase} > /dev/null; echo $?`)).toBe("0\n");
    await expect.poll(() => typed("kubectl get nodes -o name", "m2"), WAIT).toBe("node/m1\nnode/m2\n");
  });
});
