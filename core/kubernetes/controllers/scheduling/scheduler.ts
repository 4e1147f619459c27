/** The scheduler: a node for each pod that has none, the most important pods first. */
import type { KubeObject } from "../../schema/index.ts";
import { bound } from "../../server/binding.ts";
import { conditionOf, withStatusCondition } from "../../server/conditions.ts";
import { listAt, textAt } from "../../server/kube-object.ts";
import type { Cluster } from "../cluster.ts";
import { hasEnded, isActive } from "../pods.ts";
import { claimsOf } from "../volumes.ts";
import { decide, priorityOf } from "./decision.ts";

const NAME = "default-scheduler";
const IDLE_MS = 30_000;
/** All that it looks at. */
export const SCHEDULED = { nodes: {}, pods: {}, persistentvolumeclaims: {}, persistentvolumes: {} } as const;

export class Scheduler {
  /** nodes by the uid of pods that have been bound, and of which the mirror does not say so yet */
  private readonly assumed = new Map<string, string>();

  constructor(private readonly cluster: Cluster) {}

  /** @returns ms until it looks again although nothing has changed */
  async sync(): Promise<number> {
    const { cluster, assumed } = this;
    const unbound = cluster.all("pods").filter((pod) => textAt(pod, "spec.nodeName") === "");
    for (const uid of assumed.keys()) if (!unbound.some(({ metadata }) => metadata.uid === uid)) assumed.delete(uid);
    const waiting = unbound.filter(
      (pod) =>
        isActive(pod) &&
        !assumed.has(pod.metadata.uid!) &&
        (textAt(pod, "spec.schedulerName") || NAME) === NAME &&
        listAt(pod, "spec.schedulingGates").length === 0,
    );
    // the room that is being made for a pod is not for lesser ones
    for (const pod of waiting.sort((a, b) => priorityOf(b) - priorityOf(a))) if ((await this.place(pod)) === "preempts") break;
    return IDLE_MS;
  }

  private async place(pod: KubeObject): Promise<"preempts" | undefined> {
    const { cluster, assumed } = this;
    const pods = cluster.all("pods").filter((one) => !hasEnded(one));
    const nodeOf = (one: KubeObject): string | undefined => textAt(one, "spec.nodeName") || assumed.get(one.metadata.uid!);
    const places = cluster.all("nodes").map((node) => ({ node, pods: pods.filter((one) => nodeOf(one) === node.metadata.name) }));
    const decision = decide(pod, places, this.volumesOf(pod));
    if ("node" in decision) {
      // where another scheduler was faster that is a conflict, and nothing is told
      if ((await cluster.change("", "pods", pod, "binding", NAME, (found) => bound(found, decision.node, cluster.now()))) === undefined) return undefined;
      assumed.set(pod.metadata.uid!, decision.node);
      await cluster.tell(pod, "Normal", "Scheduled", `Successfully assigned ${pod.metadata.namespace!}/${pod.metadata.name!} to ${decision.node}`, NAME);
      return undefined;
    }
    const { why: message, victims } = decision;
    if (conditionOf(pod, "PodScheduled")?.["message"] !== message) {
      await cluster.change("", "pods", pod, "status", NAME, (found) =>
        withStatusCondition(found, { type: "PodScheduled", status: "False", reason: "Unschedulable", message }, cluster.now()),
      );
      await cluster.tell(pod, "Warning", "FailedScheduling", message, NAME);
    }
    for (const victim of victims?.filter(isActive) ?? []) {
      await cluster.remove("", "pods", victim, NAME);
      await cluster.tell(victim, "Normal", "Preempted", `Preempted by pod ${pod.metadata.uid!} on node ${textAt(victim, "spec.nodeName")}`, NAME);
    }
    return victims && "preempts";
  }

  /** @returns what is wrong with a claim, where something is */
  private volumesOf(pod: KubeObject): readonly KubeObject[] | string {
    const { cluster } = this;
    const claims = claimsOf(pod).map((name) => ({ name, claim: cluster.get("persistentvolumeclaims", pod.metadata.namespace ?? "", name) }));
    const missing = claims.find(({ claim }) => claim === undefined);
    if (missing !== undefined) return `persistentvolumeclaim "${missing.name}" not found`;
    if (claims.some(({ claim }) => textAt(claim, "status.phase") !== "Bound")) return "pod has unbound immediate PersistentVolumeClaims";
    return claims.flatMap(({ claim }) => cluster.get("persistentvolumes", "", textAt(claim, "spec.volumeName")) ?? []);
  }
}
