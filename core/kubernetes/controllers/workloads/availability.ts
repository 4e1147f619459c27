/** A pod is available once it has been ready for its workload's minReadySeconds. Pure. */
import type { KubeObject } from "../../schema/index.ts";
import { conditionOf, isReady } from "../../server/objects/conditions.ts";
import { numberAt, textAt } from "../../server/objects/kube-object.ts";

/** 0: it is; Infinity: it is not even ready. */
function msUntilAvailable(set: KubeObject, pod: KubeObject, now: number): number {
  if (!isReady(pod)) return Infinity;
  const seconds = numberAt(set, "spec.minReadySeconds", 0);
  if (seconds === 0) return 0;
  const since = Date.parse(textAt(conditionOf(pod, "Ready"), "lastTransitionTime"));
  return Number.isNaN(since) ? Infinity : Math.max(0, since + seconds * 1000 - now);
}

export const isAvailable = (set: KubeObject, pod: KubeObject, now: number): boolean =>
  msUntilAvailable(set, pod, now) === 0;

/** Until the next of these pods is available by nothing but waiting. */
export function msUntilNext(set: KubeObject, pods: readonly KubeObject[], now: number): number {
  return pods.reduce((least, pod) => Math.min(least, msUntilAvailable(set, pod, now) || Infinity), Infinity);
}
