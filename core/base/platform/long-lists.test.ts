import { expect, it } from "vitest";
import { firstSorted } from "./long-lists.ts";

it.each([0, 1, 3, 50, 99, 100, 500])("the first %i items match a full stable sort", (count) => {
  const byRank = (one: { rank: number }, other: { rank: number }): number => one.rank - other.rank;
  for (const rankOf of [(at: number) => (at * 37) % 23, (at: number) => -at, (at: number) => at, () => 0]) {
    const items = Array.from({ length: 100 }, (_, at) => ({ at, rank: rankOf(at) }));
    expect(firstSorted(items, count, byRank)).toEqual(items.toSorted(byRank).slice(0, count));
  }
});
