/** Computes network partitions from the active link cuts, and the partition that a dragged member would join. */
import type { ActiveFault } from "../../core/contract/faults/state.ts";
import type { Point } from "../views/cluster/geometry.ts";

/** A member dropped within this distance of an isolated member joins that member's partition, in px. */
const NEAR = 130;
/** A member dropped within this distance of its position on the ring returns to it, in px. */
export const HOME = 64;

type Cut = Pick<ActiveFault, "kind" | "host" | "to">;

/**
 * Groups of hosts that reach each other, directly or indirectly, in at least one direction. Sorted by size, largest
 * first, then in host order.
 */
export function sidesOf(hosts: readonly string[], faults: readonly Cut[]): string[][] {
  const cuts = new Set(faults.filter((fault) => fault.kind === "cut").map(({ host, to }) => `${host}>${to}`));
  const apart = (a: string, b: string): boolean => cuts.has(`${a}>${b}`) && cuts.has(`${b}>${a}`);
  const sides: string[][] = [];
  const left = new Set(hosts);
  for (const first of hosts) {
    if (!left.delete(first)) continue;
    const side = [first];
    for (const member of side)
      for (const other of [...left]) if (!apart(member, other) && left.delete(other)) side.push(other);
    sides.push(hosts.filter((host) => side.includes(host)));
  }
  return sides.sort((a, b) => b.length - a.length);
}

function distance(a: Point, b: Point): number {
  return Math.hypot(a.x - b.x, a.y - b.y);
}

/**
 * The partition that `host` joins when it is dropped at `point`: the members on the ring if that is its own position,
 * otherwise the dragged-away members nearby, if there are any.
 * @param homes the positions on the ring
 * @param away the positions of the members that were dragged away
 */
export function sideAt(
  host: string,
  point: Point,
  homes: ReadonlyMap<string, Point>,
  away: ReadonlyMap<string, Point>,
): string[] {
  const home = homes.get(host);
  const hosts = [...homes.keys()];
  if (home === undefined || distance(home, point) < HOME) return hosts.filter((one) => one === host || !away.has(one));
  return hosts.filter((one) => {
    const place = away.get(one);
    return one === host || (place !== undefined && distance(place, point) < NEAR);
  });
}
