import { expect, test } from "vitest";
import { isBetter } from "./better.ts";

test("a replay that has lost its last records is not newer for having made more revisions of the same entries", () => {
  const sound = { complete: false, index: 50, revision: 30, guessedAfter: 28, lost: [] };
  const doubled = { complete: false, index: 50, revision: 40, guessedAfter: 30, lost: [{ from: 20, to: Infinity }] };
  expect([isBetter(sound, doubled, true), isBetter(doubled, sound, true)]).toEqual([true, false]);
  expect(isBetter({ ...doubled, index: 60 }, sound, true)).toBe(true);
});
