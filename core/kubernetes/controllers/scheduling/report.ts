/** Turns a decision into the fact that the lab displays. Pure. */
import type { SchedulingFact } from "../../../base/probe/scheduling-fact.ts";
import type { KubeObject } from "../../schema/index.ts";
import { textAt } from "../../server/objects/kube-object.ts";
import type { Decision } from "./decision.ts";
import { priorityOf } from "./node-load.ts";
import { difference } from "./score.ts";

const NODES_MAX = 50;

export function reportOf(pod: KubeObject, decision: Decision): Omit<SchedulingFact, "at"> {
  const { verdicts } = decision;
  const [best, second] = verdicts.flatMap((verdict) => ("score" in verdict ? verdict.score : []));
  const victims = "why" in decision ? (decision.victims ?? []) : [];
  return {
    kind: "scheduling",
    uid: pod.metadata.uid!,
    priority: priorityOf(pod),
    outcome: "node" in decision ? "bound" : victims.length > 0 ? "preempting" : "unschedulable",
    node: "node" in decision ? decision.node : textAt(victims[0], "spec.nodeName"),
    decidedBy: best === undefined || second === undefined ? null : (difference(best, second) ?? "order"),
    message: "why" in decision ? decision.why : "",
    nodes: verdicts.slice(0, NODES_MAX),
    moreNodes: Math.max(0, verdicts.length - NODES_MAX),
    victims: victims.map((victim) => {
      const { namespace = "", name = "" } = victim.metadata;
      return { namespace, name, priority: priorityOf(victim) };
    }),
  };
}
