/**
 * The node lifecycle controller (kubernetes pkg/controller/nodelifecycle, tainteviction, podgc). When a node's lease is
 * not renewed, its Ready condition becomes Unknown, its pods become not ready, and it is tainted. Pods that do not
 * tolerate the taints are deleted, but they disappear only when the kubelet confirms it or the node is deleted.
 */
import type { KubeObject } from "../schema/index.ts";
import { conditionOf, isReady, withStatusCondition } from "../server/objects/conditions.ts";
import { at, type JsonMap, sameJson, textAt } from "../server/objects/kube-object.ts";
import { isMirror, NOT_READY } from "../server/registry/strategies.ts";
import type { Cluster } from "./cluster.ts";
import { isActive } from "./pods.ts";
import { toleratedMs, taintsOf } from "./taints.ts";

export const NODE_LEASES = "kube-node-lease";
/** The kubelet's default. */
export const NODE_LEASE_S = 40;
/** How long the pods of a deleted node are kept, in case the node registers again. */
const ORPHANED_MS = 40_000;

const NAME = "node-controller";
const EVICTOR = "taint-eviction-controller";
const SILENT = { status: "Unknown", reason: "NodeStatusUnknown", message: "Kubelet stopped posting node status." };
const NEVER_HEARD = {
  status: "Unknown",
  reason: "NodeStatusNeverUpdated",
  message: "Kubelet never posted node status.",
};
const KUBELET_CONDITIONS = ["Ready", "MemoryPressure", "DiskPressure", "PIDPressure"];
const UNREACHABLE: JsonMap = { key: "node.kubernetes.io/unreachable", effect: "NoSchedule" };
const UNSCHEDULABLE: JsonMap = { key: "node.kubernetes.io/unschedulable", effect: "NoSchedule" };

export const isNodeUnreachable = (node: KubeObject): boolean => conditionOf(node, "Ready")?.["status"] === "Unknown";

/**
 * The taints for a node's conditions, after the taints set by others. @param evicts whether to evict pods from a node
 * that is not ready
 */
function wantedTaints(node: KubeObject, evicts: boolean, now: string): JsonMap[] {
  const taints = taintsOf(node);
  const isOurs = ({ key, effect }: JsonMap): boolean =>
    key === UNSCHEDULABLE["key"]
      ? effect === "NoSchedule"
      : (key === NOT_READY["key"] || key === UNREACHABLE["key"]) && effect !== "PreferNoSchedule";
  const wanted = taints.filter((one) => !isOurs(one));
  if (!isReady(node)) {
    const taint = isNodeUnreachable(node) ? UNREACHABLE : NOT_READY;
    const since = taints.find(({ key, effect }) => key === taint["key"] && effect === "NoExecute")?.["timeAdded"];
    wanted.push(taint);
    if (evicts && conditionOf(node, "Ready") !== undefined)
      wanted.push({ ...taint, effect: "NoExecute", timeAdded: since ?? now });
  }
  return at(node, "spec.unschedulable") === true ? [...wanted, UNSCHEDULABLE] : wanted;
}

/** Measures time on its own clock from the first observation, because host clocks differ. */
export class NodeLifecycle {
  private readonly heard = new Map<string, { readonly renewed: string; readonly at: number }>();
  /** pods to evict, by UID */
  private doomed = new Map<string, number>();

  constructor(
    private readonly cluster: Cluster,
    private readonly graceMs = NODE_LEASE_S * 1000,
  ) {}

  /** @returns ms until the next eviction */
  async sync(): Promise<number> {
    const { cluster } = this;
    // if no node is ready, the fault is more likely in the control plane, and evicted pods could not be rescheduled
    const evicts = cluster.all("nodes").some(isReady);
    for (const node of cluster.all("nodes")) {
      await this.listenTo(node);
      if (sameJson(taintsOf(node), wantedTaints(node, evicts, cluster.now()))) continue;
      await cluster.change("", "nodes", node, "", NAME, (found) => ({
        ...found,
        spec: { ...(at(found, "spec") as JsonMap), taints: wantedTaints(found, evicts, cluster.now()) },
      }));
    }
    const before = this.doomed;
    this.doomed = new Map();
    let next = Infinity;
    for (const pod of cluster.all("pods"))
      if (textAt(pod, "spec.nodeName") !== "")
        next = Math.min(next, await this.lookAt(pod, before.get(pod.metadata.uid!)));
    return next;
  }

  private async listenTo(node: KubeObject): Promise<void> {
    const { cluster } = this;
    const name = node.metadata.name!;
    const renewed = textAt(cluster.get("leases", NODE_LEASES, name), "spec.renewTime");
    const now = cluster.clock.monotonic();
    const known = this.heard.get(name);
    if (known?.renewed !== renewed) this.heard.set(name, { renewed, at: now });
    else if (now - known.at > this.graceMs && !isNodeUnreachable(node)) {
      const unknown = (found: KubeObject, type: string): KubeObject =>
        withStatusCondition(
          found,
          { type, ...(conditionOf(found, type) === undefined ? NEVER_HEARD : SILENT) },
          cluster.now(),
        );
      await cluster.change("", "nodes", node, "status", NAME, (found) => KUBELET_CONDITIONS.reduce(unknown, found));
      await cluster.report(node, "Normal", "NodeNotReady", `Node ${name} status is now: NodeNotReady`, NAME);
    }
  }

  /** @param since when the pod was first marked for eviction @returns ms until it is evicted */
  private async lookAt(pod: KubeObject, since = this.cluster.clock.monotonic()): Promise<number> {
    const { cluster } = this;
    const node = cluster.get("nodes", "", textAt(pod, "spec.nodeName"));
    if (node !== undefined && isNodeUnreachable(node) && isReady(pod) && !isMirror(pod)) {
      await cluster.change("", "pods", pod, "status", NAME, (found) =>
        withStatusCondition(found, { type: "Ready", status: "False" }, cluster.now()),
      );
      await cluster.report(pod, "Warning", "NodeNotReady", "Node is not ready", NAME);
    }
    const patience =
      node === undefined ? ORPHANED_MS : isActive(pod) && !isMirror(pod) ? toleratedMs(pod, node) : Infinity;
    if (patience === Infinity) return Infinity;
    const left = since + patience - cluster.clock.monotonic();
    this.doomed.set(pod.metadata.uid!, since);
    if (left > 0) return left;
    if (node === undefined) await cluster.remove("", "pods", pod, "pod-garbage-collector", { grace: 0 });
    else {
      const target = {
        type: "DisruptionTarget",
        status: "True",
        reason: "DeletionByTaintManager",
        message: "Taint manager: deleting due to NoExecute taint",
      };
      await cluster.report(
        pod,
        "Normal",
        "TaintManagerEviction",
        `Marking for deletion Pod ${pod.metadata.namespace!}/${pod.metadata.name!}`,
        EVICTOR,
      );
      await cluster.change("", "pods", pod, "status", EVICTOR, (found) =>
        withStatusCondition(found, target, cluster.now()),
      );
      await cluster.remove("", "pods", pod, EVICTOR);
    }
    return Infinity;
  }
}
