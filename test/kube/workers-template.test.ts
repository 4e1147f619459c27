/** The template `kubeadm-workers`: pods land on the workers, and clients outlive an API server. */
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { WORKERS_SHAPE } from "../../core/contract/labs/state.ts";
import { EmptyHosts, isBuilt } from "./empty-hosts.ts";

const WAIT = { timeout: 120_000, interval: 300 };

describe.skipIf(!isBuilt)("a lab of the template kubeadm-workers (npm run build)", { timeout: 300_000 }, () => {
  const hosts = new EmptyHosts();
  const { typed } = hosts;
  const runningOn = async (app: string): Promise<string[]> => {
    const path = "{range .items[*]}{.spec.nodeName}:{.status.phase} {end}";
    return (await typed(`kubectl get pods -l app=${app} -o jsonpath='${path}'`)).trim().split(" ").sort();
  };

  beforeAll(async () => {
    await hosts.start(WORKERS_SHAPE);
    expect(await hosts.lab.whenFounded(240_000)).toBe(true);
    // A new Node has taints until it is Ready.
    const workers = "kubectl get nodes m4 m5 -o jsonpath='{.items[*].metadata.name}{..taints}'";
    await vi.waitFor(async () => expect(await typed(workers)).toBe("m4 m5"), WAIT);
  }, 400_000);
  afterAll(() => hosts.close(), 60_000);

  it("runs ordinary pods on the workers only", async () => {
    await typed("kubectl create deployment web --image=nginx --replicas=4");
    await expect.poll(() => runningOn("web"), WAIT).toEqual(["m4:Running", "m4:Running", "m5:Running", "m5:Running"]);
  });

  it("sends kubectl and the workers' kubelets through the load balancer", async () => {
    const server = (file: string, host: string): Promise<string> => typed(`grep -o 'https://.*' ${file}`, host);
    expect(await server("~/.kube/config", "m2")).toBe("https://m4:6443\n");
    expect(await server("/etc/kubernetes/kubelet.conf", "m5")).toBe("https://m4:6443\n");
    expect(await server("/etc/kubernetes/scheduler.conf", "m2")).toContain(hosts.lab.machine("m2").address);
  });

  it("gives a worker no credentials of the control plane", async () => {
    expect(await typed("find /etc/kubernetes /root/.kube -type f 2> /dev/null | sort", "m5")).toBe(
      "/etc/kubernetes/kubelet.conf\n/etc/kubernetes/pki/ca.crt\n",
    );
  });

  it("lets a worker that was reset join again", async () => {
    await typed("kubeadm reset --force", "m5");
    const join = await typed("kubectl delete node m5 > /dev/null; kubeadm token create --print-join-command");
    expect(join).toContain("kubeadm join m4:6443 ");
    expect(await typed(join, "m5")).toContain("This node has joined the cluster");
  });

  it("keeps kubectl and the kubelets working without the API server on m1", async () => {
    await hosts.lab.machine("m1").turnPart("kube-apiserver", false);
    await expect.poll(() => hosts.lab.machine("m1").apiservers.runs, WAIT).toBe(false);
    expect(await typed("kubectl create deployment later --image=nginx")).toBe("deployment.apps/later created\n");
    await expect.poll(() => runningOn("later"), WAIT).toEqual([expect.stringMatching(/^m[45]:Running$/)]);
  });

  it("starts the load balancer and the workers when it is opened again", async () => {
    await hosts.openAfter(0);
    hosts.lab.start();
    await expect
      .poll(() => typed("kubectl create deployment again --image=nginx"), WAIT)
      .toMatch(/created|already exists/);
    await expect.poll(() => runningOn("again"), WAIT).toEqual([expect.stringMatching(/^m[45]:Running$/)]);
  });
});
