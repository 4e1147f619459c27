import { assert, integer, oneof, property, record, constantFrom, array } from "fast-check";
import { expect, it } from "vitest";
import { AscendingMap } from "./ascending-map.ts";

it("behaves like a Map for any order of operations", async () => {
  const step = record({
    act: constantFrom("set", "set", "next", "next", "delete", "oldest", "clear"),
    key: oneof(integer({ min: 0, max: 30 }), integer({ min: 0, max: 2 ** 48 })),
  });
  await assert(
    property(array(step, { maxLength: 200 }), (steps) => {
      const map = new AscendingMap<string>();
      const model = new Map<number, string>();
      let next = 0;
      for (const [at, { act, key }] of steps.entries()) {
        const oldest = Math.min(...model.keys());
        if (act === "set" || act === "next") {
          const chosen = act === "set" ? key : Math.max(next, ...model.keys()) + 1;
          next = chosen;
          map.set(chosen, `v${at}`);
          model.set(chosen, `v${at}`);
        } else if (act === "clear" && at % 5 === 0) {
          map.clear();
          model.clear();
        } else if (act === "oldest") expect(map.delete(oldest)).toBe(model.delete(oldest));
        else expect(map.delete(key)).toBe(model.delete(key));
        expect(map.size).toBe(model.size);
        expect(map.get(key)).toBe(model.get(key));
      }
      expect(map.all()).toEqual([...model].sort(([a], [b]) => a - b).map(([, value]) => value));
    }),
    { numRuns: 2000 },
  );
});

it("uses memory for its live entries only, however many were added and deleted", () => {
  const map = new AscendingMap<number>();
  for (let key = 0; key < 100_000; key++) {
    map.set(key, key);
    // some entries are long-lived
    if (key >= 100 && (key - 100) % 5000 !== 0) map.delete(key - 100);
  }
  expect(map.size).toBe(120);
  expect((map as unknown as { keys: number[] }).keys.length).toBeLessThan(1000);
});
