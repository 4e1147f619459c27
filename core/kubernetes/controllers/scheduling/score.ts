/**
 * Ranks the nodes that passed the filters. kube-scheduler adds up the weighted scores of its plugins, and breaks a tie at
 * random; this compares one criterion after another. Pure.
 */
import type { NodeScore, Unrequested } from "../../../base/probe/scheduling-fact.ts";
import type { KubeObject } from "../../schema/index.ts";
import { amountIn } from "../../server/objects/amounts.ts";
import { at, isPlainObject, type JsonMap, listAt, numberAt } from "../../server/objects/kube-object.ts";
import { holdsOn, neighbours, type NodeInfo, untolerated } from "./fit.ts";
import { countOwnedBy, requestOf, requestsOf, silentAmong, silentIn } from "./node-load.ts";

const PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution";
/** In billionths: what kube-scheduler assumes, for scoring only, of a container without a request (100m and 200Mi). */
const ASSUMED = { cpu: 100_000_000n, memory: 200n * 2n ** 20n * 1_000_000_000n };
/** In order of importance, with 1 if higher is better. */
const CRITERIA = [
  ["preference", 1],
  ["alike", -1],
  ["free", 1],
  ["pods", -1],
] as const;

function unrequestedWith(pod: KubeObject, { node, pods }: NodeInfo): Unrequested {
  const shares = Object.entries(ASSUMED).flatMap(([name, assumed]) => {
    const allocatable = amountIn(at(node, "status.allocatable"), name)?.nanos ?? 0n;
    if (allocatable === 0n) return [];
    const silent = BigInt(silentIn(pod, name) + silentAmong(pods, name));
    const free = allocatable - requestOf(pod, name).nanos - requestsOf(pods, name).nanos - silent * assumed;
    return [[name, Math.max(0, Number((free * 100n) / allocatable))] as const];
  });
  return Object.fromEntries(shares);
}

/** The strategy LeastAllocated of the plugin NodeResourcesFit. */
function freePercent({ cpu, memory }: Unrequested): number {
  const shares = [cpu, memory].filter((share) => share !== undefined);
  return Math.floor(shares.reduce((total, share) => total + share, 0) / Math.max(1, shares.length));
}

export function score(
  pod: KubeObject,
  place: NodeInfo,
  all: readonly NodeInfo[],
): { score: NodeScore; unrequested: Unrequested } {
  const { node, pods } = place;
  const weigh = (which: string, holds: (one: JsonMap) => boolean): number =>
    listAt(pod, `spec.affinity.${which}.${PREFERRED}`)
      .filter(isPlainObject)
      .filter(holds)
      .reduce((total, one) => total + numberAt(one, "weight", 0), 0);
  const near = (one: JsonMap): boolean => neighbours(one["podAffinityTerm"], pod, node, all) > 0;
  const preference =
    weigh("nodeAffinity", (one) => holdsOn(one["preference"], node)) +
    weigh("podAffinity", near) -
    weigh("podAntiAffinity", near) -
    100 * untolerated(pod, node, true).length;
  const owner = pod.metadata.ownerReferences?.[0]?.uid;
  const spread = listAt(pod, "spec.topologySpreadConstraints").reduce<number>(
    (total, rule) => total + neighbours(rule, pod, node, all),
    0,
  );
  const alike = spread + (owner === undefined ? 0 : countOwnedBy(pods, owner));
  const unrequested = unrequestedWith(pod, place);
  return { score: { preference, alike, free: freePercent(unrequested), pods: pods.length }, unrequested };
}

/** The first criterion in which two scores differ. */
export function difference(a: NodeScore, b: NodeScore): keyof NodeScore | undefined {
  return CRITERIA.find(([name]) => a[name] !== b[name])?.[0];
}

/** Sorts the best score first. */
export function byScore(a: NodeScore, b: NodeScore): number {
  return CRITERIA.map(([name, sign]) => sign * (b[name] - a[name])).find((gap) => gap !== 0) ?? 0;
}
