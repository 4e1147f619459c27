/** A control plane of downloaded programs and units, on hosts that have been given names. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { LEADS } from "../../core/lab/contract/parts.ts";
import { EmptyHosts, isBuilt } from "./empty-hosts.ts";

describe.skipIf(!isBuilt)("a control plane without kubeadm (npm run build)", () => {
  const hosts = new EmptyHosts();
  const { typed } = hosts;
  beforeAll(() => hosts.start(2));
  afterAll(() => hosts.close());

  it("puts a pod on its worker, and keeps secrets encrypted", async () => {
    expect(await typed(readFileSync(join(import.meta.dirname, "by-units.sh"), "utf8"))).toBe("");
    await typed("kubectl create deployment web --image nginx; kubectl rollout status deployment web --timeout 120s");
    expect(await typed("kubectl get pods -o jsonpath='{.items[*].spec.nodeName} {.items[*].status.phase}'")).toBe("worker-1 Running");
    expect(await typed("kubectl get lease -n kube-system kube-scheduler -o jsonpath='{.spec.holderIdentity}'")).toMatch(/^control-1_/);
    const leading = (): string[] => hosts.lab.snapshot().state.services.flatMap(({ name, detail }) => (detail === LEADS ? [name] : []));
    await expect.poll(() => leading().sort()).toEqual(["kube-controller-manager", "kube-scheduler"]);
    expect(await typed("kubectl create secret generic s --from-literal a=b; etcdctl get /registry/secrets/default/s")).toContain("k8s:enc:aescbc:v1:key1:");
    expect(await typed("etcdctl member list")).toMatch(/, started, control-1, /);
  });

  it("says why a scheduler does not start", async () => {
    expect(await typed("kube-scheduler --config none.yaml")).toMatch(/open none.yaml: no such file or directory[^]*\(status 1\)$/);
    expect(await typed("kube-scheduler --config encryption.yaml")).toMatch(/no kind \\"EncryptionConfig\\" is registered/);
  });

  it("lets the window stop and start its member by the unit, and finds its log and its data", async () => {
    const host = hosts.lab.machine("m1");
    expect(host.dataDirectory()).toBe("/var/lib/by-hand");
    expect((await host.memberLog.read("etcd.service")).some(({ text }) => text.includes('"name":"control-1"'))).toBe(true);
    await host.stopMember();
    expect(await typed("systemctl is-active etcd")).toBe("inactive\n(status 3)");
    await host.startMember();
    expect(await typed("systemctl is-active etcd")).toBe("active\n");
  });

  it("keeps the name that was written down, and not the one that was only said", async () => {
    expect(await typed("hostname for-now; hostname", "m2")).toBe("for-now\n");
    await typed("fault power-off m2; fault heal");
    await expect.poll(() => typed("hostname", "m2")).toBe("worker-1\n");
    await hosts.openAfter(0);
    expect(await typed("hostname -f")).toBe("control-1.lab.test\n");
    expect(await typed("systemctl cat kubelet | grep -c kubeadm", "m2")).toBe("0\n(status 1)");
  });
});
