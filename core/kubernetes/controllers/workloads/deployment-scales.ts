/** Computes the next replica count of each ReplicaSet of a Deployment (kubernetes pkg/controller/deployment). Pure. */
import type { KubeObject } from "../../schema/index.ts";
import { at, numberAt, textAt } from "../../server/objects/kube-object.ts";
import { share } from "./counts.ts";

export const REVISION = "deployment.kubernetes.io/revision";
/** On a set: how large its deployment was, without and with its surge, when the set was last scaled. */
const DESIRED = "deployment.kubernetes.io/desired-replicas";
const MOST = "deployment.kubernetes.io/max-replicas";

/** By uid, of the sets that change. */
export type Scales = Map<string, number>;

export const desiredReplicasOf = (deployment: KubeObject): number => numberAt(deployment, "spec.replicas", 1);
export const recreates = (deployment: KubeObject): boolean => textAt(deployment, "spec.strategy.type") === "Recreate";
export const replicasOf = (set: KubeObject): number => numberAt(set, "spec.replicas", 0);
export const availableOf = (set: KubeObject): number => numberAt(set, "status.availableReplicas", 0);
export const revisionOf = (object: KubeObject): number => Number(object.metadata.annotations?.[REVISION] ?? 0);
export const sum = (sets: readonly KubeObject[], of: (set: KubeObject) => number): number =>
  sets.reduce((all, set) => all + of(set), 0);

/** How many pods may be too many, and how many may be missing. */
export function rolloutLimitsOf(deployment: KubeObject): { readonly surge: number; readonly missing: number } {
  const wanted = desiredReplicasOf(deployment);
  if (recreates(deployment)) return { surge: 0, missing: 0 };
  const surge = share(at(deployment, "spec.strategy.rollingUpdate.maxSurge") ?? "25%", wanted, true);
  const missing = share(at(deployment, "spec.strategy.rollingUpdate.maxUnavailable") ?? "25%", wanted, false);
  return { surge, missing: Math.min(wanted, surge === 0 && missing === 0 ? 1 : missing) };
}

/** The annotations of a set that is scaled now. */
export function replicaAnnotations(deployment: KubeObject): Record<string, string> {
  return {
    [DESIRED]: String(desiredReplicasOf(deployment)),
    [MOST]: String(desiredReplicasOf(deployment) + rolloutLimitsOf(deployment).surge),
  };
}

/** Whether the deployment has another size than its sets know of. */
export function isResized(deployment: KubeObject, sets: readonly KubeObject[]): boolean {
  const wanted = desiredReplicasOf(deployment);
  return sets.some((set) => replicasOf(set) > 0 && Number(set.metadata.annotations?.[DESIRED] ?? wanted) !== wanted);
}

/**
 * A change of size that brings no rollout further: each set that has pods grows or shrinks by its share, so that a
 * rollout that is stuck does not get all the new pods.
 * @returns all that have pods, also where their number stays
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
  // among sets of one size the newer grows first, and the older shrinks first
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
 * The next step from the old sets to the current one. With Recreate it is asked when the old ones have no pods any
 * more.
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
  // as many of the old ones may go as there are available ones beyond the least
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
