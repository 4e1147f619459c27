/** The connections between members as their metrics report them, and how many failures they let the cluster survive. */
import type { Cluster } from "./cluster.ts";

export type LinkState = "connected" | "missing" | "unknown";

/** Raft needs both directions, so a link is missing if either member says so. */
export function linkBetween(cluster: Cluster, a: string, b: string): LinkState {
  const reports = [cluster.metricsOf(a)?.activePeers.includes(b), cluster.metricsOf(b)?.activePeers.includes(a)];
  return reports.includes(false) ? "missing" : reports.includes(true) ? "connected" : "unknown";
}

export function pairsOf<T>(all: readonly T[]): [T, T][] {
  return all.flatMap((a, at) => all.slice(at + 1).map((b): [T, T] => [a, b]));
}

/** Every subset is tried, and a member list is untrusted. */
const EXACT_MAX = 12;

/**
 * A quorum needs one member that is linked to enough others to lead them.
 * @returns how many of `voters` can fail, whichever they are; negative if they have no quorum as they are
 */
export function failuresTolerated(
  voters: readonly string[],
  needed: number,
  isLinked: (a: string, b: string) => boolean,
): number {
  const reach = voters.map((a) => voters.map((b) => a === b || isLinked(a, b)));
  // Each failure costs a member at most one link, so this is never too high.
  if (voters.length > EXACT_MAX) return Math.min(...reach.map((row) => row.filter(Boolean).length)) - needed;
  let tolerated = voters.length - needed;
  for (let set = 0; set < 2 ** voters.length; set++) {
    const left = [...voters.keys()].filter((at) => set & (1 << at));
    if (!left.some((leader) => left.filter((at) => reach[leader]![at]).length >= needed))
      tolerated = Math.min(tolerated, voters.length - left.length - 1);
  }
  return tolerated;
}
