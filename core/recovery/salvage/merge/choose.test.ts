import { expect, test } from "vitest";
import { type Claim, isBetterClaim } from "./choose.ts";

const OWN: Claim = {
  revision: 9,
  sub: 0,
  deleted: false,
  version: 2,
  createRevision: 5,
  lease: 0n,
  checksum: 1,
  valueChecksum: 1,
  zeros: 5,
  doubt: undefined,
};

test.each<[string, Partial<Claim>, Claim["doubt"], number[], boolean]>([
  ["a later record", { revision: 10, doubt: "outdated" }, undefined, [], true],
  ["an earlier record", { revision: 8 }, "outdated", [], false],
  ["the same record", { checksum: 1 }, "altered", [], false],
  ["an intact value for a damaged one", {}, "altered", [], true],
  ["a stored record for a replayed one", { doubt: "back-from-deletion" }, "outdated", [], true],
  ["a replayed record for a stored one", { doubt: "outdated", version: 3 }, undefined, [], false],
  ["the higher version of two replays", { doubt: "outdated", version: 3 }, "outdated", [], true],
  ["another value that is as doubtful", { doubt: "altered" }, "altered", [1], false],
  ["a value with fewer zeros", { doubt: "altered", zeros: 0 }, "altered", [1], true],
  ["a value that two inputs have", { doubt: "altered" }, "altered", [1, 2], true],
])("choosing %s", (_, offered, doubt, others, isBetter) => {
  expect(isBetterClaim({ ...OWN, checksum: 2, ...offered }, { ...OWN, doubt }, others)).toBe(isBetter);
});
