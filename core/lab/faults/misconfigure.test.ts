/** Tests that each typo applies to the files that kubeadm of each release writes. */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { INSTALLED_RELEASES } from "../../base/platform/kubernetes-versions.ts";
import { HostTree } from "../../hosts/files/host-tree.ts";
import { provisionKubelet, provisionManifests } from "../../hosts/kubelet/kubelet-files.ts";
import type { SimulatedHost } from "../../hosts/simulated-host.ts";
import { misconfigure } from "./misconfigure.ts";

const own = { host: "m1", address: "127.0.1.1", clientPort: 2379, peerPort: 2380, apiserverPort: 6443 };
const MEMBER = { own, cluster: [own], state: "new", etcd: "3.6", tls: true, flags: "3.6", learners: 0 } as const;

it.each(Object.values(INSTALLED_RELEASES))("changes one line for each component of %s", (kubernetes) => {
  const root = mkdtempSync(join(tmpdir(), "quorum-lab-misconfigure-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const files = new HostTree(root);
  provisionManifests(files, { ...MEMBER, kubernetes });
  provisionKubelet(files, { ...MEMBER, kubernetes });
  const typos = (["kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubelet"] as const).flatMap(
    (part) => {
      const { changes } = misconfigure({ name: "m1", files } as SimulatedHost, part);
      const { real, instead } = changes[0] as { readonly real: string; readonly instead: Buffer };
      const before = readFileSync(real, "utf8").split("\n");
      return instead
        .toString()
        .split("\n")
        .filter((line) => !before.includes(line));
    },
  );
  expect(typos.map((line) => line.trim())).toEqual([
    "- --etcd-cafile=/etc/kubernetes/pki/etcd/ca.cert",
    "- --kubeconfig=/etc/kubernetes/controller-manager.config",
    "- --leader-election=true",
    "clientCAFile: /etc/kubernetes/pki/ca.cert",
  ]);
});
