/** The tests of the runbook rely on this record to catch an order of steps that would block a real kubelet. */
import { existsSync } from "node:fs";
import { expect, it, onTestFinished, vi } from "vitest";
import { manifest, MANIFESTS, unit, UNITS } from "./runbook-harness/host-files.ts";
import { KUBELET_BLOCKED, PATIENCE } from "./runbook-harness/test-cluster.ts";
import { hasNamespaces, needsNamespaces, TestHosts } from "./runbook-harness/test-hosts.ts";

it.runIf(hasNamespaces)(
  `the stand-in kubelet records a removal of etcd's manifest only beside a running API server (${needsNamespaces})`,
  async () => {
    const hosts = new TestHosts([{ name: "cp1", addresses: ["10.20.0.1/24"], mounts: [] }]);
    onTestFinished(() => hosts.close());
    // No etcd is needed, so any directory can take the place of a release.
    await hosts.start(import.meta.dirname, {});
    hosts.write("cp1", `${UNITS}/kubelet.service`, unit(["kubelet"]));
    await hosts.run("cp1", `mkdir -p ${MANIFESTS} && systemctl daemon-reload && systemctl start kubelet`);
    const until = (command: string): Promise<string> => vi.waitFor(() => hosts.run("cp1", command), PATIENCE);
    const isBlockedAfterRemoving = async (order: readonly string[]): Promise<boolean> => {
      for (const name of order) {
        hosts.write("cp1", "/etc/new.yaml", manifest(name, ["sleep", "infinity"]));
        await hosts.run("cp1", `mv /etc/new.yaml ${MANIFESTS}/${name}.yaml`);
        await until(`kill -0 "$(cat /var/run/pod-${name}.pid)"`);
      }
      for (const name of order) await until(`rm -f ${MANIFESTS}/${name}.yaml; [ ! -e /var/run/pods/${name} ]`);
      return existsSync(hosts.path("cp1", KUBELET_BLOCKED));
    };
    expect(await isBlockedAfterRemoving(["kube-apiserver", "etcd"])).toBe(false);
    expect(await isBlockedAfterRemoving(["etcd", "kube-apiserver"])).toBe(true);
  },
);
