/** The short form of `npm run crash`. */
import { expect, it } from "vitest";
import { missedEveryPoint, runRounds } from "./rounds.ts";

const ROUNDS = 30;

it("members that crash at any point recover with all acknowledged writes", { timeout: 900_000 }, async () => {
  const { failures, deaths, acknowledged } = await runRounds({ from: 1, count: ROUNDS, rows: 3 });
  expect(failures).toEqual([]);
  expect(acknowledged).toBeGreaterThan(ROUNDS * 10);
  // the other members were killed at random times
  expect([...deaths.keys()].filter((point) => point !== "").length).toBeGreaterThan(ROUNDS / 3);
});

it("a long run fails if no member crashed at a named point", () => {
  const atRandom = new Map([["", 300]]);
  expect(missedEveryPoint(300, atRandom)).toBe(true);
  expect(missedEveryPoint(300, new Map([...atRandom, ["a point", 1]]))).toBe(false);
});
