/** Allocates a /24 of the pod CIDR to each node (kubernetes pkg/controller/nodeipam). */
import { type JsonMap, textAt } from "../server/objects/kube-object.ts";
import type { Cluster } from "./cluster.ts";

/** @param range such as 10.244.0.0/16 */
export async function allocateNodeCidrs(cluster: Cluster, range: string): Promise<void> {
  const [a = 0, b = 0, c = 0, , bits = 24] = range.split(/[./]/).map(Number);
  const first = (a << 16) + (b << 8) + c;
  const taken = new Set(cluster.all("nodes").map((node) => textAt(node, "spec.podCIDR")));
  let next = 0;
  const part = (): string => `${(first + next) >> 16}.${((first + next) >> 8) & 255}.${(first + next) & 255}.0/24`;
  for (const node of cluster.all("nodes").filter((one) => textAt(one, "spec.podCIDR") === "")) {
    while (taken.has(part())) next++;
    if (next >= 2 ** (24 - bits)) return;
    const podCIDR = part();
    taken.add(podCIDR);
    await cluster.change("", "nodes", node, "", "node-controller", (found) => ({
      ...found,
      spec: { ...(found["spec"] as JsonMap), podCIDR, podCIDRs: [podCIDR] },
    }));
  }
}
