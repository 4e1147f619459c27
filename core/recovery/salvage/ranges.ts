/** Sets of revisions, as sorted ranges that do not overlap. */

/** Both ends are included. `to` is Infinity if the last revision is not known. */
export interface RevisionRange {
  readonly from: number;
  readonly to: number;
}

export type Ranges = readonly RevisionRange[];

/** A new cluster has revision 1. */
export const FIRST_WRITE = 2;
export const ALL_REVISIONS: RevisionRange = { from: FIRST_WRITE, to: Infinity };

export const only = (revision: number): RevisionRange => ({ from: revision, to: revision });

/** @param ranges in any order; they may overlap or be empty */
export function union(ranges: Ranges): Ranges {
  const merged: { from: number; to: number }[] = [];
  for (const { from, to } of ranges.toSorted((a, b) => a.from - b.from)) {
    if (from > to || from === Infinity) continue;
    const last = merged.at(-1);
    if (last !== undefined && from <= last.to + 1) last.to = Math.max(last.to, to);
    else merged.push({ from, to });
  }
  return merged;
}

export function complement(ranges: Ranges): Ranges {
  const starts = [0, ...ranges.map(({ to }) => to + 1)];
  return union(starts.map((from, at) => ({ from, to: (ranges[at]?.from ?? Infinity) - 1 })));
}

/** The parts of `items` that are inside `ranges`. */
export function within<T extends RevisionRange>(items: readonly T[], ranges: Ranges): T[] {
  const parts: T[] = [];
  for (const item of items)
    for (let at = firstReaching(ranges, item.from); at < ranges.length && ranges[at]!.from <= item.to; at++) {
      const [from, to] = [Math.max(item.from, ranges[at]!.from), Math.min(item.to, ranges[at]!.to)];
      if (from <= to) parts.push(from === item.from && to === item.to ? item : { ...item, from, to });
    }
  return parts;
}

export function overlaps(ranges: Ranges, from: number, to = from): boolean {
  const range = ranges[firstReaching(ranges, from)];
  return range !== undefined && range.from <= to && from <= to;
}

function firstReaching(ranges: Ranges, revision: number): number {
  let [low, high] = [0, ranges.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (ranges[middle]!.to < revision) low = middle + 1;
    else high = middle;
  }
  return low;
}
