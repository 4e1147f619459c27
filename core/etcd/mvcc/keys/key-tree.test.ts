import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { keyBytes, keyString } from "../key-range.ts";
import { NONE } from "./arena.ts";
import { KeyTable } from "./key-table.ts";
import { KeyTree } from "./key-tree.ts";

/** A tree, and a model of its keys and whether they are live. */
class Both {
  private readonly table = new KeyTable();
  private readonly tree = new KeyTree(this.table);
  private readonly model = new Map<string, boolean>();

  set(name: string, lives: boolean): void {
    const entry = this.tree.seek(this.table.add(keyBytes(name)));
    if ((entry !== NONE) !== this.model.has(name)) throw new Error(`seeking ${JSON.stringify(name)}`);
    if (entry === NONE) this.tree.insert(this.table.add(keyBytes(name), 1, 0, 1, 1, !lives));
    else if (this.model.get(name) !== lives) {
      this.table.revise(entry, 2, 0, !lives);
      this.tree.gain(lives ? 1 : -1);
    }
    this.model.set(name, lives);
  }

  remove(name: string): void {
    this.set(name, false);
    const entry = this.tree.seek(this.table.add(keyBytes(name)));
    this.tree.remove();
    this.table.remove(entry);
    this.model.delete(name);
  }

  /** @param bounds each consecutive pair is a range */
  compare(bounds: readonly string[]): void {
    const sorted = [...this.model.keys()].sort();
    for (const [low, high] of [["", undefined] as const, ...bounds.map((one, at) => [one, bounds[at + 1]] as const)]) {
      const inRange = sorted.filter((name) => name >= low && (high === undefined || name < high));
      const range = [
        this.table.add(keyBytes(low)),
        high === undefined ? NONE : this.table.add(keyBytes(high)),
      ] as const;
      const seen: number[] = [];
      this.tree.scan(...range, (entry) => seen.push(entry) > 0);
      const name = (at: number): string => keyString(this.table.key(seen[at]!));
      expect([seen.length, inRange.findIndex((one, at) => (low === "" || at % 100 === 0) && name(at) !== one)]).toEqual(
        [inRange.length, -1],
      );
      let visits = 0;
      this.tree.scan(...range, () => ++visits < 2);
      expect([visits, this.tree.countLiving(...range)]).toEqual([
        Math.min(2, inRange.length),
        inRange.filter((one) => this.model.get(one)).length,
      ]);
    }
  }
}

describe("the key tree", () => {
  it("keeps keys in byte order, and counts the live ones", async () => {
    const key = fc.string({ unit: fc.constantFrom("a", "b", "\u0000", "\u00ff"), maxLength: 6 });
    const command = fc.tuple(fc.constantFrom("put", "put", "delete", "remove"), key);
    const check = (commands: readonly (readonly [string, string])[], bounds: readonly string[]): void => {
      const both = new Both();
      for (const [kind, name] of commands) {
        if (kind === "remove") both.remove(name);
        else both.set(name, kind === "put");
      }
      both.compare(bounds);
    };
    await fc.assert(
      fc.property(fc.array(command, { maxLength: 400, size: "max" }), fc.array(key, { maxLength: 4 }), check),
    );
  });

  it("finds keys with long common prefixes while leaves split and merge", async () => {
    const part = fc.constantFrom("/registry/pods/", "/registry/", "\u0000".repeat(7), "\u0000", "a", "b", "\u00ff");
    const path = fc.array(part, { maxLength: 8 }).map((parts) => parts.join(""));
    const check = async (seed: number): Promise<void> => {
      const names = await fc.sample(path, { seed, numRuns: 4000 });
      const both = new Both();
      for (const leaving of [(name: string) => name.startsWith("/"), (_: string, at: number) => at % 10 !== 0]) {
        for (const [at, name] of names.entries()) both.set(name, at % 5 !== 0);
        both.compare(names.slice(0, 40));
        for (const name of names.filter(leaving)) both.remove(name);
        both.compare(names.slice(0, 40));
      }
    };
    await fc.assert(fc.property(fc.nat(), check), { numRuns: 3 });
  });

  it("counts and iterates correctly while branches split and merge", () => {
    const nameOf = (number: number): string =>
      `/registry/pods/team-${number % 7}/${(Math.imul(number, 0x9e_37_79_b1) >>> 0).toString(36)}`;
    const names = Array.from({ length: 50_000 }, (_, number) => nameOf(number));
    const both = new Both();
    for (const stays of [
      (name: string) => !/team-[1-4]/.test(name),
      (_: string, at: number) => at % 50 === 0,
      () => false,
    ]) {
      for (const [at, name] of names.entries()) both.set(name, at % 11 !== 0);
      for (const [at, name] of names.entries()) if (!stays(name, at)) both.remove(name);
      both.compare(names.slice(0, 15));
    }
  });

  it.each(["ascending", "descending"])("handles many insertions and deletions in %s order", (order) => {
    const names = Array.from({ length: 20_000 }, (_, number) => String(number).padStart(5, "0"));
    if (order === "descending") names.reverse();
    const both = new Both();
    for (const name of names) both.set(name, true);
    both.compare(["01000", "19000"]);
    for (const name of names) if (name >= "00010") both.remove(name);
    both.compare(["00005", "03000"]);
  });
});
