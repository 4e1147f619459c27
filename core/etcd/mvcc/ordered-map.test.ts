import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { OrderedMap } from "./ordered-map.ts";

const key = fc.string({ unit: fc.constantFrom("a", "b", "\u0000", "\u00ff"), maxLength: 5 });
const command = fc.oneof(
  { weight: 3, arbitrary: fc.record({ kind: fc.constant("set" as const), key }) },
  { weight: 2, arbitrary: fc.record({ kind: fc.constant("delete" as const), key }) },
);

function scan(map: OrderedMap<number>, low: string, high: string | undefined, limit = Number.POSITIVE_INFINITY): [string, number][] {
  const seen: [string, number][] = [];
  map.scan(low, high, (value, name) => {
    seen.push([name, value]);
    return seen.length < limit;
  });
  return seen;
}

describe("ordered map", () => {
  it("is a map in key order", () => {
    fc.assert(
      fc.property(fc.array(command, { maxLength: 200 }), key, fc.option(key, { nil: undefined }), (commands, low, high) => {
        const map = new OrderedMap<number>();
        const model = new Map<string, number>();
        for (const [index, { kind, key: name }] of commands.entries()) {
          if (kind === "set") {
            if (!model.has(name)) model.set(name, index);
            expect(map.add(name, index)).toBe(model.get(name));
          } else expect(map.delete(name)).toBe(model.delete(name));
          expect(map.get(name)).toBe(model.get(name));
        }
        const sorted = [...model].sort(([a], [b]) => (a < b ? -1 : 1));
        const inRange = sorted.filter(([name]) => name >= low && (high === undefined || name < high));
        expect(map.size).toBe(model.size);
        expect(scan(map, "", undefined)).toEqual(sorted);
        expect(scan(map, low, high)).toEqual(inRange);
        expect(scan(map, low, high, 2)).toEqual(inRange.slice(0, 2));
        expect(map.countRange(low, high)).toBe(inRange.length);
      }),
    );
  });

  it("finds keys with long beginnings in common, while leaves split and merge", () => {
    const part = fc.constantFrom("/registry/pods/", "/registry/", "\u0000".repeat(7), "\u0000", "a", "b", "\u00ff");
    const path = fc.array(part, { maxLength: 8 }).map((parts) => parts.join(""));
    const check = (seed: number): void => {
      const names = fc.sample(path, { seed, numRuns: 4000 });
      const map = new OrderedMap<number>();
      const model = new Set<string>();
      const compare = (): void => {
        const sorted = [...model].sort();
        expect(scan(map, "", undefined).map(([name]) => name)).toEqual(sorted);
        expect(names.filter((name) => (map.get(name) !== undefined) !== model.has(name))).toEqual([]);
        for (const [at, low] of names.slice(0, 40).entries()) {
          const high = names[at + 1]!;
          const inRange = sorted.filter((name) => name >= low && name < high);
          expect([map.countRange(low, high), scan(map, low, high).length, scan(map, low, high, 1)[0]?.[0]]).toEqual([
            inRange.length,
            inRange.length,
            inRange[0],
          ]);
        }
      };
      for (const leaving of [(name: string) => name.startsWith("/"), (_: string, at: number) => at % 10 !== 0]) {
        for (const name of names) {
          model.add(name);
          map.add(name, 1);
        }
        compare();
        for (const name of names.filter(leaving)) if (map.delete(name) !== model.delete(name)) throw new Error(`deleting ${JSON.stringify(name)}`);
        compare();
      }
    };
    fc.assert(fc.property(fc.nat(), check), { numRuns: 3 });
  });

  it("counts and walks right while branches split and join", () => {
    const nameOf = (number: number): string => `/registry/pods/team-${number % 7}/${(Math.imul(number, 0x9e_37_79_b1) >>> 0).toString(36)}`;
    const names = Array.from({ length: 50_000 }, (_, number) => nameOf(number));
    const map = new OrderedMap<number>();
    const model = new Map<string, number>();
    for (const stays of [(name: string) => !/team-[1-4]/.test(name), (_: string, at: number) => at % 50 === 0, () => false]) {
      for (const [at, name] of names.entries()) model.set(name, map.add(name, at));
      for (const [at, name] of names.entries()) if (!stays(name, at) && map.delete(name) !== model.delete(name)) throw new Error(`deleting ${name}`);
      const sorted = [...model.keys()].sort();
      expect(scan(map, "", undefined).join()).toBe(sorted.map((name) => [name, model.get(name)]).join());
      expect(names.filter((name, at) => map.get(name) !== (stays(name, at) ? at : undefined))).toEqual([]);
      for (const [at, low] of names.slice(0, 30).entries()) {
        const high = names[at + 3]!;
        const { length } = sorted.filter((name) => name >= low && name < high);
        expect([map.countRange(low, high), scan(map, low, high).length, map.size]).toEqual([length, length, model.size]);
      }
    }
  });

  it.each(["ascending", "descending", "scattered"])("keeps thousands of keys, put in %s and taken out", (order) => {
    const names = Array.from({ length: 5000 }, (_, index) => String(order === "scattered" ? (index * 2003) % 5000 : index).padStart(5, "0"));
    if (order === "descending") names.reverse();
    const map = new OrderedMap<number>();
    for (const [index, name] of names.entries()) map.add(name, index);
    expect(scan(map, "", undefined).map(([name]) => name)).toEqual([...names].sort());
    expect(map.countRange("01000", "03000")).toBe(2000);
    for (const name of names) if (name >= "00010") expect(map.delete(name)).toBe(true);
    expect(scan(map, "", undefined)).toHaveLength(10);
    expect(map.countRange("", undefined)).toBe(10);
  });
});
