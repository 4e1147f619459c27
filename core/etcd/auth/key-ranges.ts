/**
 * A set of key ranges, with the queries that permission checks need (etcd server/auth/range_perm_cache.go). An empty
 * end means "unbounded": it is greater than every key.
 */

export interface KeyRange {
  readonly begin: Buffer;
  /** exclusive; empty: unbounded */
  readonly end: Buffer;
}

const openEnd = Buffer.alloc(0);

/** Converts a wire range: an empty end means a single key, and `"\0"` means all keys from `key` on. */
export function rangeOf(key: Buffer, rangeEnd: Buffer): KeyRange {
  if (rangeEnd.length === 0) return { begin: key, end: Buffer.concat([key, Buffer.from([0])]) };
  return { begin: key, end: isOpenEnd(rangeEnd) ? openEnd : rangeEnd };
}

function isOpenEnd(rangeEnd: Buffer): boolean {
  return rangeEnd.length === 1 && rangeEnd[0] === 0;
}

/** Whether a permission can be granted on the range: a non-empty key, and an end that is absent, open or greater. */
export function isValidRange(key: Buffer, rangeEnd: Buffer): boolean {
  return key.length > 0 && (rangeEnd.length === 0 || isOpenEnd(rangeEnd) || key.compare(rangeEnd) < 0);
}

export class KeyRanges {
  private readonly ranges: readonly KeyRange[];

  constructor(ranges: readonly KeyRange[]) {
    this.ranges = [...ranges].sort((a, b) => compareEnds(a.begin, b.begin) || compareEnds(a.end, b.end));
  }

  /** Whether the union of the ranges covers `range`; adjacent ranges count as one. */
  covers(range: KeyRange): boolean {
    let reached: Buffer | undefined;
    for (const one of this.ranges) {
      if (!overlaps(range, one)) continue;
      if (reached === undefined) {
        if (compareEnds(one.begin, range.begin) > 0) return false;
        reached = one.end;
      } else if (compareEnds(reached, one.begin) < 0) return false;
      else if (compareEnds(one.end, reached) > 0) reached = one.end;
    }
    return reached !== undefined && compareEnds(reached, range.end) >= 0;
  }

  touches(range: KeyRange): boolean {
    return this.ranges.some((one) => overlaps(range, one));
  }
}

/** Byte order, with the unbounded end as the greatest value. */
function compareEnds(a: Buffer, b: Buffer): number {
  if (a.length === 0 || b.length === 0) return b.length - a.length === 0 ? 0 : a.length === 0 ? 1 : -1;
  return a.compare(b);
}

/** As in etcd's interval tree, an inverted range is treated as a point at its start. */
function overlaps(range: KeyRange, other: KeyRange): boolean {
  if (compareEnds(range.begin, other.begin) < 0 && compareEnds(range.end, other.begin) <= 0) return false;
  return compareEnds(range.begin, other.end) < 0;
}
