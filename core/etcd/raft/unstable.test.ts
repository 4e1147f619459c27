import { describe, expect, test } from "vitest";
import { Entry, Snapshot, SnapshotMetadata } from "../../base/proto/gen/raftpb.ts";
import { InvariantError } from "./errors.ts";
import { SILENT_LOGGER } from "./logger.ts";
import { Unstable } from "./unstable.ts";

/** Entries from `first` on with the given terms. */
function entries(first: number, ...terms: number[]): Entry[] {
  return terms.map((term, at) => Entry.create({ index: first + at, term }));
}

function snapshot(index: number, term: number): Snapshot {
  return Snapshot.create({ metadata: SnapshotMetadata.create({ index, term }) });
}

function unstable(offset: number, ...terms: number[]): Unstable {
  const tail = new Unstable(offset, SILENT_LOGGER);
  if (terms.length > 0) tail.truncateAndAppend(entries(offset, ...terms));
  return tail;
}

function termsOf(tail: Unstable): number[] {
  return tail.entries.map(({ term }) => term);
}

describe("the unstable log", () => {
  test("takes its first index, last index and terms from entries or a snapshot, if it has any", () => {
    const empty = unstable(5);
    expect([empty.firstIndex(), empty.lastIndex(), empty.term(5)]).toEqual([undefined, undefined, undefined]);
    const tail = unstable(5, 1, 2);
    expect([tail.firstIndex(), tail.lastIndex(), tail.term(4), tail.term(5), tail.term(6), tail.term(7)]).toEqual([
      undefined,
      6,
      undefined,
      1,
      2,
      undefined,
    ]);
    tail.restore(snapshot(9, 3));
    expect([tail.firstIndex(), tail.lastIndex(), tail.term(8), tail.term(9), tail.term(10)]).toEqual([
      10,
      9,
      undefined,
      3,
      undefined,
    ]);
  });

  test("returns each entry once, and later entries in a later call", () => {
    const tail = unstable(5, 1, 1);
    expect(tail.nextEntries().map(({ index }) => index)).toEqual([5, 6]);
    tail.acceptInProgress();
    expect(tail.hasNextEntries()).toBe(false);
    tail.truncateAndAppend(entries(7, 1));
    expect(tail.nextEntries().map(({ index }) => index)).toEqual([7]);
  });

  test("returned entries are unchanged when the log changes", () => {
    const tail = unstable(5, 1, 1, 1);
    const handedOut = tail.nextEntries();
    tail.acceptInProgress();
    tail.truncateAndAppend(entries(6, 2));
    tail.truncateAndAppend(entries(5, 3));
    expect(handedOut.map(({ term }) => term)).toEqual([1, 1, 1]);
  });

  test.each([
    { what: "directly after the end", from: 8, offset: 5, terms: [1, 1, 1, 2], inProgress: 8 },
    { what: "in the middle", from: 6, offset: 5, terms: [1, 2], inProgress: 6 },
    { what: "at the start", from: 5, offset: 5, terms: [2], inProgress: 5 },
    { what: "before the start", from: 3, offset: 3, terms: [2], inProgress: 3 },
  ])(
    "appending $what keeps earlier entries, and marks the rest as not being written",
    ({ from, offset, terms, inProgress }) => {
      const tail = unstable(5, 1, 1, 1);
      tail.acceptInProgress();
      tail.truncateAndAppend(entries(from, 2));
      expect([tail.offset, termsOf(tail), tail.offsetInProgress]).toEqual([offset, terms, inProgress]);
    },
  );

  test("refuses a gap", () => {
    expect(() => unstable(5, 1).truncateAndAppend(entries(7, 1))).toThrow(InvariantError);
  });

  test("drops stable entries, but none if the entry differs, is missing, or is in a snapshot", () => {
    const tail = unstable(5, 1, 1, 2);
    tail.stableTo(6, 2);
    tail.stableTo(4, 1);
    tail.stableTo(8, 2);
    expect(tail.offset).toBe(5);
    tail.stableTo(6, 1);
    expect([tail.offset, termsOf(tail), tail.offsetInProgress]).toEqual([7, [2], 7]);
    tail.restore(snapshot(9, 3));
    tail.stableTo(9, 3);
    expect(tail.offset).toBe(10);
  });

  test("a snapshot replaces everything, is returned once, and is dropped once it is stable", () => {
    const tail = unstable(5, 1, 1);
    tail.acceptInProgress();
    tail.restore(snapshot(9, 3));
    expect([tail.offset, tail.offsetInProgress, termsOf(tail)]).toEqual([10, 10, []]);
    expect(tail.nextSnapshot()?.metadata.index).toBe(9);
    tail.acceptInProgress();
    expect(tail.nextSnapshot()).toBeUndefined();
    tail.stableSnapshotTo(8);
    expect(tail.snapshot).toBeDefined();
    tail.stableSnapshotTo(9);
    expect(tail.snapshot).toBeUndefined();
  });
});
