/** A pod is available once it has been ready for its workload's minReadySeconds. Pure. */
import type { KubeObject } from "../../schema/index.ts";
import { conditionOf, isReady } from "../../server/objects/conditions.ts";
import { numberAt, textAt } from "../../server/objects/kube-object.ts";

/** 0 if the pod is available; Infinity if it is not ready. */
function msUntilAvailable(set: KubeObject, pod: KubeObject, now: number): number {
  if (!isReady(pod)) return Infinity;
  const seconds = numberAt(set, "spec.minReadySeconds", 0);
  if (seconds === 0) return 0;
  const since = Date.parse(textAt(conditionOf(pod, "Ready"), "lastTransitionTime"));
  return Number.isNaN(since) ? Infinity : Math.max(0, since + seconds * 1000 - now);
}

export const isAvailable = (set: KubeObject, pod: KubeObject, now: number): boolean =>
  msUntilAvailable(set, pod, now) === 0;

/** The time until the next of these pods has been ready for minReadySeconds. */
export function msUntilNext(set: KubeObject, pods: readonly KubeObject[], now: number): number {
  return pods.reduce((least, pod) => Math.min(least, msUntilAvailable(set, pod, now) || Infinity), Infinity);
}
