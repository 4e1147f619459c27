/** The `drained` check: a node was drained before its kubelet was upgraded. */
import * as v from "valibot";
import { plural } from "../../../base/text/numbers.ts";
import { decodeStored, type KubeObject, MIRROR } from "../../../kubernetes/schema/index.ts";
import { at, listAt, textAt } from "../../../kubernetes/server/objects/kube-object.ts";
import type { ClusterInspector } from "../cluster-inspector.ts";
import { text } from "../fields.ts";
import { polledKind } from "../kind.ts";
import { bad, good, type Verdict } from "../verdict.ts";

/** The versions of a Node in etcd, newest first, as far back as the last compaction. */
async function* historyOf(
  node: string,
  inspector: ClusterInspector,
): AsyncGenerator<{ readonly object: KubeObject; readonly revision: number }> {
  const key = `/registry/minions/${node}`;
  let [kv] = (await inspector.range(key, false)).kvs;
  while (kv !== undefined) {
    yield { object: decodeStored(kv.value), revision: kv.modRevision };
    if (await inspector.isCompacted(kv.modRevision - 1)) return;
    [kv] = (await inspector.range(key, false, kv.modRevision - 1)).kvs;
  }
}

/** A drain leaves static pods and the pods of DaemonSets. */
const isEvictable = (pod: KubeObject): boolean =>
  pod.metadata.annotations?.[MIRROR] === undefined &&
  pod.metadata.deletionTimestamp === undefined &&
  textAt(pod, "status.phase") === "Running" &&
  !listAt(pod, "metadata.ownerReferences").some((owner) => textAt(owner, "kind") === "DaemonSet");

async function podsOn(node: string, revision: number, inspector: ClusterInspector): Promise<KubeObject[]> {
  const { kvs } = await inspector.range("/registry/pods/", true, revision);
  return kvs.map(({ value }) => decodeStored(value)).filter((pod) => textAt(pod, "spec.nodeName") === node);
}

const identityOf = ({ metadata }: KubeObject): string | undefined => metadata.uid ?? metadata.name;

export const kind = polledKind({
  name: "drained",
  runs: "seldom",
  needs: ["kubernetes"],
  args: () => v.object({ node: text, kubelet: text }),
  /** A node can be drained for less than a second, so this reads etcd's history instead of sampling. */
  async evaluate({ node, kubelet: version }, inspector): Promise<Verdict> {
    const event = `its kubelet was upgraded to ${version}`;
    const advice = "install the old kubelet again and upgrade it after kubectl drain";
    let upgradedAt: number | undefined;
    let cordonedAt: number | undefined;
    for await (const { object, revision } of historyOf(node, inspector)) {
      const found = textAt(object, "status.nodeInfo.kubeletVersion");
      const isCordoned = at(object, "spec.unschedulable") === true;
      if (cordonedAt !== undefined) {
        // A cordoned Node is written again, for example to add its taint. The drain follows the first of these writes.
        if (!isCordoned || (await inspector.isCompacted(revision))) break;
        cordonedAt = revision;
      } else if (found === version) upgradedAt = revision;
      else if (upgradedAt === undefined)
        return bad(`the kubelet of ${node} is ${found}; drain the node, then upgrade the kubelet`);
      // a script can uncordon the node before the new kubelet reports, so any cordon under the old version counts
      else if (isCordoned) cordonedAt = revision;
    }
    if (upgradedAt === undefined) return bad(`there is no node ${node}`);
    if (cordonedAt === undefined) return bad(`${node} was not drained before ${event}; ${advice}`);
    // A pod that arrived after the cordon, or after that uncordon, is not one that the drain left behind.
    const cordoned = new Set((await podsOn(node, cordonedAt, inspector)).map(identityOf));
    const pods = await podsOn(node, upgradedAt, inspector);
    const left = pods.filter((pod) => cordoned.has(identityOf(pod)) && isEvictable(pod));
    if (left.length === 0) return good(`${node} was drained before ${event}`);
    return bad(
      `${node} still ran ${plural(left.length, "pod")}, such as ${left[0]!.metadata.name!}, when ${event}; ${advice}`,
    );
  },
});
