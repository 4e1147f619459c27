import { expect, test } from "vitest";
import { isBetter } from "./better.ts";

const GUESSED = { exact: false, index: 100, revision: 51, guessedAfter: 30, lost: [] };

test.each([
  ["a later first guess", { guessedAfter: 45 }, true, true],
  ["no guess", { guessedAfter: undefined }, true, true],
  ["fewer entries", { guessedAfter: 45, index: 99 }, true, false],
  ["a lost end", { guessedAfter: 45, lost: [{ from: 46, to: Infinity }] }, true, false],
  ["another log", { guessedAfter: 45 }, false, false],
])("a lower revision against a guessed one, with %s", (_, fields, isSameLog, wins) => {
  const lower = { ...GUESSED, revision: 50, ...fields };
  expect([isBetter(lower, GUESSED, isSameLog), isBetter(GUESSED, lower, isSameLog)]).toEqual([wins, !wins]);
});
