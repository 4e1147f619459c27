import { expect, it } from "vitest";
import { KeyValue } from "../../base/proto/gen/mvccpb.ts";
import { KeyTable } from "./keys/key-table.ts";
import { ValueCache } from "./value-cache.ts";

/** Each pair costs 550. */
function cacheOf(budget: number, keys: number) {
  const table = new KeyTable();
  const cache = new ValueCache(table, budget);
  const entries = Array.from({ length: keys }, (_, number) => table.add(Buffer.from(String(number))));
  const hold = (number: number, bytes = 100): void =>
    cache.hold(entries[number]!, KeyValue.create({ version: number, value: Buffer.alloc(bytes) }));
  // checks the tags, because a cache lookup would count as a use
  const held = (): number[] => entries.flatMap((entry, number) => (table.tag(entry) === 0 ? [] : [number]));
  return { cache, entries, hold, held };
}

it("holds as many pairs as its budget allows, and keeps used ones longer", () => {
  const { cache, entries, hold, held } = cacheOf(1700, 6);
  for (const number of [0, 1, 2]) hold(number);
  expect(cache.get(entries[0]!)?.version).toBe(0);
  hold(3);
  expect(held()).toEqual([0, 2, 3]);
  cache.release(entries[2]!);
  hold(4);
  expect(held()).toEqual([0, 3, 4]);
});

it("does not cache a pair larger than its budget, and evicts nothing for it", () => {
  const { hold, held } = cacheOf(650, 2);
  hold(0);
  hold(1, 1000);
  expect(held()).toEqual([0]);
});

it("returns the right pair for each entry after any insertions and evictions", () => {
  const { cache, entries, hold, held } = cacheOf(55_000, 300);
  for (let step = 0; step < 20_000; step++) {
    const number = (Math.imul(step, 0x9e_37_79_b1) >>> 8) % entries.length;
    const pair = cache.get(entries[number]!);
    if (pair === undefined) hold(number);
    else if (pair.version !== number) throw new Error(`${number} has the pair of ${pair.version}`);
    else if (step % 3 === 0) cache.release(entries[number]!);
  }
  expect(held().length).toBeGreaterThan(90);
  expect(held().length).toBeLessThanOrEqual(100);
});
