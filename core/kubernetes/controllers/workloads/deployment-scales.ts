/** Computes the next replica count of each ReplicaSet of a Deployment (kubernetes pkg/controller/deployment). Pure. */
import type { KubeObject } from "../../schema/index.ts";
import { at, numberAt, textAt } from "../../server/objects/kube-object.ts";
import { share } from "./counts.ts";

export const REVISION = "deployment.kubernetes.io/revision";
/** ReplicaSet annotations: the Deployment's size, without and with its surge, when the ReplicaSet was last scaled. */
const DESIRED = "deployment.kubernetes.io/desired-replicas";
const MOST = "deployment.kubernetes.io/max-replicas";

/** The new sizes of the ReplicaSets that change, by UID. */
export type Scales = Map<string, number>;

export const desiredReplicasOf = (deployment: KubeObject): number => numberAt(deployment, "spec.replicas", 1);
export const recreates = (deployment: KubeObject): boolean => textAt(deployment, "spec.strategy.type") === "Recreate";
export const replicasOf = (set: KubeObject): number => numberAt(set, "spec.replicas", 0);
export const availableOf = (set: KubeObject): number => numberAt(set, "status.availableReplicas", 0);
export const revisionOf = (object: KubeObject): number => Number(object.metadata.annotations?.[REVISION] ?? 0);
export const sum = (sets: readonly KubeObject[], of: (set: KubeObject) => number): number =>
  sets.reduce((all, set) => all + of(set), 0);

/** Resolves maxSurge and maxUnavailable. */
export function rolloutLimitsOf(deployment: KubeObject): { readonly surge: number; readonly missing: number } {
  const wanted = desiredReplicasOf(deployment);
  if (recreates(deployment)) return { surge: 0, missing: 0 };
  const surge = share(at(deployment, "spec.strategy.rollingUpdate.maxSurge") ?? "25%", wanted, true);
  const missing = share(at(deployment, "spec.strategy.rollingUpdate.maxUnavailable") ?? "25%", wanted, false);
  return { surge, missing: Math.min(wanted, surge === 0 && missing === 0 ? 1 : missing) };
}

/** The annotations for a ReplicaSet that is being scaled. */
export function replicaAnnotations(deployment: KubeObject): Record<string, string> {
  return {
    [DESIRED]: String(desiredReplicasOf(deployment)),
    [MOST]: String(desiredReplicasOf(deployment) + rolloutLimitsOf(deployment).surge),
  };
}

/** Whether the Deployment's size differs from the size recorded on its ReplicaSets. */
export function isResized(deployment: KubeObject, sets: readonly KubeObject[]): boolean {
  const wanted = desiredReplicasOf(deployment);
  return sets.some((set) => replicasOf(set) > 0 && Number(set.metadata.annotations?.[DESIRED] ?? wanted) !== wanted);
}

/**
 * Proportional scaling, which does not advance the rollout: each ReplicaSet with pods grows or shrinks by its share, so
 * that a stuck rollout does not get all the new pods. @returns all ReplicaSets with pods, including unchanged ones
 */
export function proportionalScales(deployment: KubeObject, sets: readonly KubeObject[]): Scales {
  const wanted = desiredReplicasOf(deployment);
  const newestFirst = [...sets].sort((a, b) => revisionOf(b) - revisionOf(a));
  const active = newestFirst.filter((set) => replicasOf(set) > 0);
  const each = (of: readonly KubeObject[], count: (set: KubeObject) => number): Scales =>
    new Map(of.map((set) => [set.metadata.uid!, count(set)]));
  if (active.length <= 1) return each([...active, ...newestFirst].slice(0, 1), () => wanted);
  if (recreates(deployment)) return each(active, replicasOf);
  const [before, after] = [sum(active, replicasOf), wanted === 0 ? 0 : wanted + rolloutLimitsOf(deployment).surge];
  let left = after - before;
  const limit = left > 0 ? Math.min : Math.max;
  // among ReplicaSets of equal size, the newer grows first and the older shrinks first
  const largestFirst = (left > 0 ? active : active.reverse()).sort((a, b) => replicasOf(b) - replicasOf(a));
  const scales = each(largestFirst, (set) => {
    const fair = Math.round((replicasOf(set) * after) / (Number(set.metadata.annotations?.[MOST]) || before));
    const change = left === 0 ? 0 : limit(fair - replicasOf(set), left);
    left -= change;
    return replicasOf(set) + change;
  });
  const first = largestFirst[0]!.metadata.uid!;
  return scales.set(first, Math.max(0, scales.get(first)! + left));
}

/**
 * The next rollout step from the old ReplicaSets to the current one. With Recreate, it is called once the old pods are
 * gone.
 */
export function nextScales(deployment: KubeObject, current: KubeObject, old: readonly KubeObject[]): Scales {
  const wanted = desiredReplicasOf(deployment);
  const scales = new Map<string, number>();
  const all = [current, ...old];
  const set = (which: KubeObject, count: number): void => {
    if (count !== replicasOf(which)) scales.set(which.metadata.uid!, count);
  };
  const { surge, missing } = rolloutLimitsOf(deployment);
  const total = sum(all, replicasOf);
  if (replicasOf(current) > wanted) set(current, wanted);
  else if (replicasOf(current) < wanted)
    set(current, replicasOf(current) + Math.max(0, Math.min(wanted - replicasOf(current), wanted + surge - total)));
  // old pods may be removed as long as the minimum stays available
  let spare = Math.max(
    0,
    total - (wanted - missing) - (replicasOf(current) - Math.min(availableOf(current), replicasOf(current))),
  );
  const broken = [...old].sort((a, b) => revisionOf(a) - revisionOf(b));
  for (const one of broken) {
    const unavailable = Math.max(0, replicasOf(one) - availableOf(one));
    const going = Math.min(spare, unavailable);
    if (going > 0) set(one, replicasOf(one) - going);
    spare -= going;
  }
  let free = Math.min(spare, Math.max(0, sum(all, availableOf) - (wanted - missing)));
  for (const one of broken) {
    const left = scales.get(one.metadata.uid!) ?? replicasOf(one);
    const going = Math.min(free, left);
    if (going > 0) set(one, left - going);
    free -= going;
  }
  return scales;
}
