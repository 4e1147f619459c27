/** Recognizes the distributions that manage etcd themselves. */
import type { Vendor } from "../../../contract/diagnosis/distributions.ts";
import type { Backup } from "../backup.ts";
import type { NodeFacts } from "./nodes.ts";

interface Detected {
  readonly vendor: Vendor;
  /** continues "detected from ..." */
  readonly from: string;
}

const hasMark = (prefix: string) => (node: NodeFacts) => node.marks.some((mark) => mark.startsWith(prefix));

const BY_NODE: readonly (readonly [Vendor, string, (node: NodeFacts) => boolean])[] = [
  ["rke2", "the kubelet version", ({ kubeletVersion }) => kubeletVersion.includes("+rke2")],
  ["k3s", "the kubelet version", ({ kubeletVersion }) => kubeletVersion.includes("+k3s")],
  ["k0s", "the kubelet version", ({ kubeletVersion }) => kubeletVersion.includes("+k0s")],
  ["talos", "the OS image", ({ osImage }) => osImage.startsWith("Talos")],
  ["kops", "the labels", hasMark("kops.k8s.io/")],
  ["rke1", "the annotations", hasMark("rke.cattle.io/internal-ip")],
];

const BY_PRODUCER: Readonly<Record<string, Vendor>> = {
  OpenShift: "openshift",
  RKE1: "rke1",
  kOps: "kops",
  k0s: "k0s",
};

export function detectVendor({ backup, nodes }: { backup: Backup; nodes: readonly NodeFacts[] }): Detected | undefined {
  if (backup.summary.prefixes.includes("/openshift.io"))
    return { vendor: "openshift", from: "the prefix /openshift.io" };
  const produced = BY_PRODUCER[backup.input.producer];
  if (produced !== undefined) return { vendor: produced, from: "the files beside the snapshot" };
  // Workers may run another OS or kubelet than the nodes that have etcd.
  const controlPlane = nodes.filter(({ isControlPlane }) => isControlPlane);
  for (const [vendor, what, test] of BY_NODE)
    if ((controlPlane.length > 0 ? controlPlane : nodes).some(test)) return { vendor, from: `${what} of the nodes` };
  if (!backup.keys.bootstrap.exists) return undefined;
  return { vendor: "k3s", from: "its bootstrap data, which RKE2 has too" };
}
