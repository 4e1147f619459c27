import * as fc from "fast-check";
import { expect, it } from "vitest";
import { KeyIndex } from "./key-index.ts";
import { KEY_CHANGES_KEPT } from "./recent-key-changes.ts";

const bytes = (text: string): Buffer => Buffer.from(text);

function entriesOf(index: KeyIndex): number[] {
  const entries: number[] = [];
  index.scan(bytes(""), bytes("\0"), (entry) => entries.push(entry) > 0);
  return entries;
}

it("a key deleted before a restart is removed by the next compaction, like any other", () => {
  const index = new KeyIndex();
  index.record(bytes("dead"), 5, 0, true);
  index.record(bytes("alive"), 6, 0, false);
  const dropped: unknown[] = [];
  index.compact(7, (...revision) => dropped.push(revision));
  expect([dropped, entriesOf(index).map((entry) => String(index.table.key(entry))), index.liveCount]).toEqual([
    [[5, 0, true]],
    ["alive"],
    1,
  ]);
});

it("counts the keys at every revision, including those older than its change log", () => {
  const index = new KeyIndex();
  const living = new Set<string>();
  const counts = [0];
  // enough changes per revision that the log is cut in the middle of one
  const changes = 1000;
  for (let main = 1; main * changes < 4 * KEY_CHANGES_KEPT; main++) {
    for (let sub = 0; sub < changes; sub++) {
      const key = String((main * 337 + sub * 7) % 2003);
      const dead = living.delete(key);
      if (!dead) living.add(key);
      index.record(bytes(key), main, sub, dead);
    }
    counts.push([...living].filter((key) => key >= "15" && key < "7").length);
  }
  expect(counts.map((_, at) => index.count(bytes("15"), bytes("7"), at))).toEqual(counts);
});

it("finds each revision of long histories that grow side by side, before and after compactions", async () => {
  const check = (lengths: readonly number[], first: number): void => {
    const index = new KeyIndex();
    const { table } = index;
    const written = new Map<number, { readonly entry: number; readonly sub: number; readonly dead: boolean }>();
    let main = first;
    for (const length of lengths) {
      for (const end = main + length; main < end; main++) {
        const [sub, dead] = [main % 2 ** 31, main % 7 === 0];
        written.set(main, { entry: index.record(bytes(main % 3 === 0 ? "a" : "b"), main, sub, dead), sub, dead });
      }
      const at = main - 1 - (length >>> 1);
      index.compact(at, (gone, sub, dead) => {
        expect(written.get(gone)).toMatchObject({ sub, dead });
        written.delete(gone);
      });
      expect([...written.keys()].filter((revision) => revision <= at).length).toBeLessThanOrEqual(2);
      const wrong = [...written].filter(([revision, { entry, sub, dead }]) => {
        const position = table.liveAt(entry, revision);
        return dead
          ? position >= 0
          : table.mainAt(entry, position) !== revision || table.subAt(entry, position) !== sub;
      });
      expect(wrong).toEqual([]);
    }
  };
  const lengths = fc.array(fc.integer({ min: 1, max: 600 }), { minLength: 1, maxLength: 5 });
  await fc.assert(fc.property(lengths, fc.constantFrom(2, 2 ** 31 - 300, 2 ** 52), check), { numRuns: 30 });
});

it("reuses the memory of removed keys", () => {
  const index = new KeyIndex();
  const highest: number[] = [];
  for (let round = 0, main = 2; round < 30; round++) {
    const keys = Array.from({ length: 1000 }, (_, number) => bytes(`${round + 10}/${number}/`.padEnd(number, "x")));
    for (const dead of [false, false, true]) for (const key of keys) index.record(key, main++, 0, dead);
    highest.push(Math.max(...entriesOf(index)));
    index.compact(main, () => undefined);
  }
  expect(entriesOf(index)).toEqual([]);
  expect(Math.max(...highest)).toBeLessThan(1.1 * highest[0]!);
});
