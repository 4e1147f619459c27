/** What the Node objects of a backup say about their hosts. */
import type { Task } from "../../etcd-files/index.ts";
import { listAt, textAt } from "../../../kubernetes/server/objects/kube-object.ts";
import type { Backup } from "../backup.ts";
import { readEach } from "./context.ts";

const CONTROL_PLANE = /^node-role\.kubernetes\.io\/(control-?plane|master)$/;

export interface NodeFacts {
  readonly name: string;
  readonly addresses: readonly string[];
  readonly isControlPlane: boolean;
  readonly kubeletVersion: string;
  readonly osImage: string;
  /** the names of its labels and annotations */
  readonly marks: readonly string[];
}

export async function readNodes({ objects }: Backup, task: Task): Promise<NodeFacts[]> {
  const nodes: NodeFacts[] = [];
  for await (const { entry, object } of readEach({ objects, task }, objects.list("nodes"))) {
    const labels = Object.keys(object.metadata.labels ?? {});
    nodes.push({
      name: entry.name,
      addresses: listAt(object, "status.addresses").map((one) => textAt(one, "address")),
      isControlPlane: labels.some((label) => CONTROL_PLANE.test(label)),
      kubeletVersion: textAt(object, "status.nodeInfo.kubeletVersion"),
      osImage: textAt(object, "status.nodeInfo.osImage"),
      marks: [...labels, ...Object.keys(object.metadata.annotations ?? {})],
    });
  }
  return nodes;
}
