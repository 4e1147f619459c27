import { expect, it } from "vitest";
import { KeyIndex } from "./key-index.ts";
import { LIVES_KEPT } from "./recent-lives.ts";

it("a key that was deleted before a restart is forgotten by the next compaction, like any other", () => {
  const index = new KeyIndex();
  index.restore("dead", 5, 0, 3, 0, true);
  index.put("alive", 6, 0);
  const gone: string[] = [];
  index.compact(
    7,
    () => undefined,
    ({ key }) => gone.push(key),
  );
  expect([gone, index.get("dead"), index.liveCount]).toEqual([["dead"], undefined, 1]);
});

it("counts the keys of every revision, also of those before the changes that it remembers", () => {
  const index = new KeyIndex();
  const living = new Set<string>();
  const counts = [0];
  // so many changes a revision that what is forgotten ends in the midst of one
  const changes = 1000;
  for (let main = 1; main * changes < 4 * LIVES_KEPT; main++) {
    for (let sub = 0; sub < changes; sub++) {
      const key = String((main * 337 + sub * 7) % 2003);
      if (living.delete(key)) index.tombstone(index.get(key)!, main, sub);
      else living.add(index.put(key, main, sub).key);
    }
    counts.push([...living].filter((key) => key >= "15" && key < "7").length);
  }
  expect(counts.map((_, at) => index.count({ low: "15", high: "7", single: false }, at))).toEqual(counts);
});
