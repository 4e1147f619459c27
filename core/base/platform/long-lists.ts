/**
 * Helpers for lists whose length depends on user data. `push(...list)` and `Math.max(...list)` put every item on the
 * call stack, and fail at about 100,000 items.
 */

export function addAll<T>(list: T[], more: Iterable<T>): void {
  for (const item of more) list.push(item);
}

/** @param least the lower bound, returned for an empty list */
export function largest(numbers: Iterable<number>, least = 0): number {
  let found = least;
  for (const number of numbers) if (number > found) found = number;
  return found;
}

/** The first `count` items in sorted order, without sorting the rest. */
export function firstSorted<T>(items: Iterable<T>, count: number, compare: (one: T, other: T) => number): T[] {
  const kept: T[] = [];
  let bar: T | undefined;
  for (const item of items) {
    if (bar !== undefined && compare(item, bar) >= 0) continue;
    if (kept.push(item) < 2 * count) continue;
    kept.sort(compare).length = count;
    bar = kept.at(-1);
  }
  return kept.sort(compare).slice(0, count);
}
