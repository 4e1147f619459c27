import { describe, expect, test } from "vitest";
import { KeyChangeLog } from "./key-change-log.ts";
import type { KeyVersion, RecordedKey } from "./keys.ts";

const b64 = (text: string): string => Buffer.from(text, "latin1").toString("base64");
const step = (at: number, revision: number, value: string | null, more: Partial<KeyVersion> = {}): KeyVersion => ({
  at,
  revision,
  createRevision: revision,
  version: 1,
  lease: "",
  valueBytes: value?.length ?? 20_000,
  value: value === null ? null : b64(value),
  ...more,
});
const gone = (at: number, revision: number): KeyVersion => step(at, revision, "", { version: 0, value: null });
const names = (book: KeyChangeLog, at: number, prefix = ""): string[] =>
  book.list({ prefix: b64(prefix), after: "", limit: 1000, at }).keys.map(({ key }) => atob(key));

describe("the key change log", () => {
  test("says which revision its keys show, also after a deletion and after a restore", () => {
    const book = new KeyChangeLog(900_000);
    book.write("a", step(1000, 10, "x"));
    book.write("b", step(2000, 11, "y"));
    book.write("b", { ...gone(3000, 12), createRevision: 0 });
    book.settle(new Map([["a", step(4000, 5, "restored")]]), 4000);
    const shown = (at: number): unknown => book.list({ prefix: b64("a"), after: "", limit: 9, at }).recordedRevision;
    expect([1999, 2000, 3000, 4000].map(shown)).toEqual([10, 11, 12, 5]);
  });

  test("continues with a later log, and keeps what is older than its period if it is asked to", () => {
    const logOf = (from: number, ...keys: string[]): KeyChangeLog =>
      KeyChangeLog.of(
        keys.map((key) => ({ key: b64(key), steps: [step(from, 2, key)] })),
        { spans: [{ from, to: from + 1000 }], grain: { ms: 0, until: 0 } },
      );
    const book = new KeyChangeLog(900_000);
    book.keptFrom = () => 1000;
    book.append(logOf(1000, "a", "b"));
    book.append(logOf(1e9, "b", "c"));
    expect([names(book, 1500), names(book, 1e9)]).toEqual([
      ["a", "b"],
      ["b", "c"],
    ]);
    expect([1500, 5e8, 1e9].map((at) => book.covers(at))).toEqual([true, false, true]);
  });

  test("lists the keys of a large store", () => {
    const book = new KeyChangeLog(900_000);
    for (let at = 0; at < 150_000; at++) book.write(`k${at}`, step(1000, 2, ""));
    expect(book.list({ prefix: "", after: "", limit: 1, at: 1000 })).toMatchObject({ count: 150_000, more: true });
  });

  test("returns the keys, values and history at any time that it covers", () => {
    const book = new KeyChangeLog(900_000);
    book.settle(
      new Map([
        ["a", step(1000, 5, "old")],
        ["b", step(1000, 6, "b")],
      ]),
      1000,
    );
    book.follow(1000);
    book.write("c/1", step(2000, 7, "new"));
    book.write("a", step(3000, 8, "newer", { createRevision: 5, version: 2 }));
    book.write("b", gone(4000, 9));
    expect([1000, 2500, 4500].map((at) => names(book, at))).toEqual([
      ["a", "b"],
      ["a", "b", "c/1"],
      ["a", "c/1"],
    ]);
    expect(names(book, 4500, "c/")).toEqual(["c/1"]);
    expect([2999, 3000].map((at) => atob(book.get(b64("a"), at)!.value))).toEqual(["old", "newer"]);
    expect(book.history(b64("a"), 10, 4500).map((one) => one.revision)).toEqual([8, 5]);
    expect([999, 1000, 9999].map((at) => book.covers(at))).toEqual([false, true, true]);
    book.pause(5000);
    expect(book.covers(5001)).toBe(false);
  });

  test("pages through keys in the store's order, counting all", () => {
    const book = new KeyChangeLog(900_000);
    for (let at = 0; at < 25; at++) book.write(`k${String((at * 7) % 25).padStart(2, "0")}`, step(1000, at + 2, "v"));
    const seen: string[] = [];
    let after = "";
    for (;;) {
      const page = book.list({ prefix: b64("k"), after, limit: 10, at: 1000 });
      expect(page.count).toBe(25);
      seen.push(...page.keys.map(({ key }) => atob(key)));
      after = page.keys.at(-1)!.key;
      if (!page.more) break;
    }
    expect(seen).toEqual([...seen].sort());
    expect(seen).toHaveLength(25);
  });

  test("a restore deletes missing keys and starts a new generation, and keeps earlier history", () => {
    const book = new KeyChangeLog(900_000);
    book.settle(new Map([["kept", step(1000, 5, "1")]]), 1000);
    book.follow(1000);
    book.write("kept", step(2000, 6, "2", { createRevision: 5, version: 2 }));
    book.write("lost", step(2100, 7, "x"));
    book.settle(new Map([["kept", step(3000, 5, "1")]]), 3000);
    book.write("kept", step(3500, 6, "other", { createRevision: 5, version: 2 }));
    expect([2500, 3000].map((at) => names(book, at))).toEqual([["kept", "lost"], ["kept"]]);
    expect(atob(book.get(b64("kept"), 2500)!.value)).toBe("2");
    expect(book.history(b64("kept"), 10, 4000).map(({ revision, value }) => [revision, atob(value)])).toEqual([
      [6, "other"],
      [5, "1"],
    ]);
  });

  test("a write during the initial read is not overwritten by the result of that read", () => {
    const book = new KeyChangeLog(900_000);
    book.write("a", step(1005, 9, "after", { createRevision: 2, version: 3 }));
    book.write("d", gone(1006, 10));
    book.settle(
      new Map([
        ["a", step(1000, 5, "before", { createRevision: 2, version: 2 })],
        ["d", step(1000, 3, "d")],
      ]),
      1000,
    );
    expect(atob(book.get(b64("a"), 1000)!.value)).toBe("before");
    expect(atob(book.get(b64("a"), 1005)!.value)).toBe("after");
  });

  test("stores only the size of large values", () => {
    const book = new KeyChangeLog(900_000);
    book.write("a", step(1000, 5, "x".repeat(20_000)));
    expect(book.get(b64("a"), 1000)).toMatchObject({ valueBytes: 20_000, value: "", unkept: true });
  });

  test("round-trips through a file's lines, trimmed to a time range and optionally without values", () => {
    const book = new KeyChangeLog(900_000);
    book.follow(0);
    for (let at = 0; at < 50; at++)
      for (const key of ["a", "b", "c"])
        book.write(key, step(1000 + at * 100, at + 2, `${key}${at}`, { createRevision: 2, version: at + 1 }));
    const read = (values: boolean): KeyChangeLog => {
      const kept: RecordedKey[] = [];
      for (let after: string | null = null; ;) {
        const { text, next } = book.lines({ from: 2050, to: 4000, after, values, charsMax: 1 });
        kept.push(
          ...text
            .trim()
            .split("\n")
            .filter(Boolean)
            .map((line) => JSON.parse(line) as RecordedKey),
        );
        if (next === null) break;
        after = next;
      }
      expect(kept.map(({ key }) => atob(key))).toEqual(["a", "b", "c"]);
      return KeyChangeLog.of(kept, book.factsOf(2050, 4000));
    };
    const again = read(true);
    for (const at of [2050, 3333, 4000]) expect(again.get(b64("b"), at)).toEqual(book.get(b64("b"), at));
    expect([2049, 2050, 4001].map((at) => again.covers(at))).toEqual([false, true, false]);
    expect(read(false).get(b64("b"), 4000)).toMatchObject({ value: "", unkept: true, valueBytes: 3 });
  });

  test("memory is bounded for repeated keys, short-lived keys, and more keys than the limit", () => {
    const bytesMax = 1_000_000;
    const book = new KeyChangeLog(900_000, bytesMax);
    book.follow(0);
    let revision = 1;
    // half an hour of 50 writes per second to 200 keys: the last 15 minutes are kept, at a lower resolution
    for (let at = 0; at < 1800_000; at += 20) {
      book.write(`k${revision % 200}`, step(at, ++revision, "x".repeat(50)));
      if (revision % 1000 === 0) expect(book.size).toBeLessThanOrEqual(bytesMax);
    }
    expect(names(book, 1_799_000)).toHaveLength(200);
    expect(book.spans[0]!.from).toBeLessThan(1800_000 - 800_000);
    expect(book.list({ prefix: "", after: "", limit: 1, at: 1_300_000 }).late).toBeGreaterThan(0);
    // each key exists for only a second
    for (let at = 1800_000; at < 3600_000; at += 50) {
      book.write(`n${at}`, step(at, ++revision, "x".repeat(50)));
      book.write(`n${at - 1000}`, gone(at, ++revision));
    }
    expect(book.size).toBeLessThanOrEqual(bytesMax);
    expect(names(book, 3_599_950, "n")).toHaveLength(20);
    for (let at = 0; at < 20_000; at++) book.write(`many${at}`, step(3600_000 + at, ++revision, "x"));
    expect(book.size).toBeLessThanOrEqual(bytesMax);
    expect(book.covers(3_620_000)).toBe(false);
  });
});
