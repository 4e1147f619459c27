/** Tests the ledger that the crash test uses to detect lost writes. */
import { describe, expect, it } from "vitest";
import { KeyValue } from "../../core/base/proto/gen/mvccpb.ts";
import { Ledger, twinOf } from "./ledger.ts";

const pair = (key: string, value: string, modRevision: number): KeyValue =>
  KeyValue.create({ key: Buffer.from(key), value: Buffer.from(value), modRevision });
const both = (key: string, value: string, revision: number): KeyValue[] => [
  pair(key, value, revision),
  pair(twinOf(key), value, revision),
];

describe("the ledger", () => {
  const ledger = new Ledger();
  ledger.wrote("a", "1", 5);
  ledger.wrote("a", "2", 7);
  ledger.wrote("b", undefined, 8);
  ledger.wrote("c", "3", 9);
  ledger.lost("c", "4");

  it("accepts acknowledged writes, and either outcome of an unanswered write", () => {
    expect(ledger.validatePairs([...both("a", "2", 7), ...both("c", "3", 9)])).toBe("");
    expect(ledger.validatePairs([...both("a", "2", 7), ...both("c", "4", 12)])).toBe("");
  });

  it.each([
    ["a lost write", [...both("c", "3", 9)], "a is absent; acknowledged: 2 at 7"],
    ["an older value", [...both("a", "1", 5), ...both("c", "3", 9)], "a is 1 at 5; acknowledged: 2 at 7"],
    ["another revision", [...both("a", "2", 6), ...both("c", "3", 9)], "a is 2 at 6"],
    [
      "a key that was deleted",
      [...both("a", "2", 7), ...both("b", "0", 4), ...both("c", "3", 9)],
      "b is 0 at 4; acknowledged: deleted at 8",
    ],
    ["half a transaction", [pair("a", "2", 7), ...both("c", "3", 9)], "its twin absent"],
    [
      "a value that no client wrote",
      [...both("a", "2", 7), ...both("c", "3", 9), pair("d", "9", 11)],
      "nobody wrote d",
    ],
  ])("finds %s", (_name, pairs, text) => {
    expect(ledger.validatePairs(pairs)).toContain(text);
  });

  it("tracks granted and revoked leases", () => {
    ledger.granted(1n);
    ledger.granted(2n);
    ledger.revoked(2n, true);
    ledger.granted(3n);
    ledger.revoked(3n, false);
    expect(ledger.validateLeases([1n])).toBe("");
    expect(ledger.validateLeases([1n, 3n])).toBe("");
    expect(ledger.validateLeases([2n])).toBe("lease 1 was granted and is not there; lease 2 was revoked and is there");
  });
});
