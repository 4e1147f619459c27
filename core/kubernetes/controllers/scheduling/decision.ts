/**
 * The scheduling decision for one pod: a node, pods to preempt, or the message that explains why it stays pending.
 * Pure.
 */
import { hasChange } from "../../../base/platform/kubernetes-changes/index.ts";
import type { NodeVerdict } from "../../../base/probe/scheduling-fact.ts";
import type { KubeObject } from "../../schema/index.ts";
import { textAt } from "../../server/objects/kube-object.ts";
import { isMirror } from "../../server/registry/strategies.ts";
import { filterFailure, type NodeInfo, type Volumes } from "./fit.ts";
import { lowestPriority, priorityOf } from "./node-load.ts";
import { byScore, score } from "./score.ts";

/** `verdicts`: the best node first, and the rejected nodes last */
export type Decision = { readonly verdicts: readonly NodeVerdict[] } & (
  | { readonly node: string }
  | { readonly why: string; readonly victims?: readonly KubeObject[] }
);

/** "0/3 nodes are available: 1 Insufficient cpu, 2 node(s) were unschedulable." */
function tally(nodes: number, reasons: readonly string[]): string {
  const counted = [...new Set(reasons)].map((reason) => `${reasons.filter((one) => one === reason).length} ${reason}`);
  return `0/${nodes} nodes are available: ${counted.sort().join(", ")}.`;
}

const NO_HELP = "Preemption is not helpful for scheduling";

/** @param volumes the volumes of the pod's claims, or the problem with a claim */
export function decide(
  pod: KubeObject,
  all: readonly NodeInfo[],
  volumes: Volumes | string,
  release: string,
): Decision {
  if (all.length === 0) return { verdicts: [], why: "no nodes available to schedule pods" };
  const preemption = `${hasChange(release, "noClaimsToDeallocate") ? "no new claims to deallocate, " : ""}preemption:`;
  if (typeof volumes === "string")
    return {
      verdicts: [],
      why: `0/${all.length} nodes are available: ${volumes}. ${preemption} ${tally(
        all.length,
        all.map(() => NO_HELP),
      )}`,
    };
  const misfits = all.map((place) => filterFailure(pod, place, all, volumes, release));
  const ranked = all
    .filter((_, index) => misfits[index] === undefined)
    .map((place) => ({ node: place.node.metadata.name!, ...score(pod, place, all) }))
    .sort((a, b) => byScore(a.score, b.score));
  const rejected = misfits.flatMap((misfit, index) => {
    if (misfit === undefined) return [];
    const { crowded: _, ...rejection } = misfit;
    return { node: all[index]!.node.metadata.name!, rejection };
  });
  const verdicts = [...ranked, ...rejected.sort((a, b) => a.node.localeCompare(b.node, "en", { numeric: true }))];
  if (ranked[0] !== undefined) return { verdicts, node: ranked[0].node };
  const why = tally(
    all.length,
    misfits.flatMap((one) => one!.reasons),
  );
  if (textAt(pod, "spec.preemptionPolicy") === "Never")
    return { verdicts, why: `${why} ${preemption} not eligible due to preemptionPolicy=Never.` };
  const rooms = all.map((place, index) =>
    misfits[index]!.crowded ? roomOn(pod, place, all, volumes, release) : { reasons: [NO_HELP] },
  );
  const [victims] = rooms
    .flatMap((room) => ("victims" in room ? [room.victims] : []))
    .sort((a, b) => a.length - b.length);
  if (victims !== undefined) return { verdicts, why, victims };
  return {
    verdicts,
    why: `${why} ${preemption} ${tally(
      all.length,
      rooms.flatMap((room) => ("reasons" in room ? room.reasons : [])),
    )}`,
  };
}

/** The preemption victims: the fewest, lowest-priority pods whose removal lets the pod fit on the node. */
function roomOn(
  pod: KubeObject,
  place: NodeInfo,
  all: readonly NodeInfo[],
  volumes: Volumes,
  release: string,
): { readonly victims: readonly KubeObject[] } | { readonly reasons: readonly string[] } {
  const without = (gone: readonly KubeObject[]): readonly string[] | undefined => {
    const emptier = { ...place, pods: place.pods.filter((one) => !gone.includes(one)) };
    return filterFailure(
      pod,
      emptier,
      all.map((one) => (one === place ? emptier : one)),
      volumes,
      release,
    )?.reasons;
  };
  let victims = (lowestPriority(place.pods) < priorityOf(pod) ? place.pods : [])
    .filter((one) => priorityOf(one) < priorityOf(pod) && !isMirror(one))
    .sort((a, b) => priorityOf(b) - priorityOf(a));
  const reasons = victims.length === 0 ? ["No preemption victims found for incoming pod"] : without(victims);
  if (reasons !== undefined) return { reasons };
  for (const spared of victims)
    if (without(victims.filter((one) => one !== spared)) === undefined)
      victims = victims.filter((one) => one !== spared);
  return { victims };
}
