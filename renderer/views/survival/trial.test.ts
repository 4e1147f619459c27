/** Which table "What does this survive?" displays while a row's failure is tried, tested without a browser. */
import { expect, test } from "vitest";
import type { SurvivalRow, SurvivalTable } from "../../../core/contract/survival/state.ts";
import { nextDisplayed, RECOVERY_MS } from "./trial.ts";

const effect = { outcome: "continues", reason: "" } as const;
const row = (...hosts: string[]): SurvivalRow => ({
  kind: hosts.length > 1 ? "zone" : "host",
  name: hosts.join(),
  hosts,
  predicted: { writes: effect, reads: effect },
});
const table = (answer: string, off: string[] = [], basis: string | null = "three"): SurvivalTable => ({
  answer,
  notes: [],
  rows: [row("m1", "m2"), row("m1"), row("m2"), row("m3")],
  off,
  basis,
});
const before = { table: table("before") };
const trying = { ...before, triedAt: 5 };

test("follows the lab while no row is tried", () => {
  expect(nextDisplayed(before, table("after"), 5)).toEqual({ table: table("after") });
  expect(nextDisplayed(null, table("after", ["m1"]), 5)).toEqual({ table: table("after", ["m1"]) });
});

test("keeps the table while exactly one row's hosts are off", () => {
  expect(nextDisplayed(before, table("after", ["m3"]), 5)).toEqual(trying);
  expect(nextDisplayed(before, table("after", ["m1", "m2"], null), 5)).toEqual(trying);
});

test.each([
  ["a host of another row is off too", table("after", ["m1", "m3"])],
  ["the membership has changed", table("after", ["m1"], "two")],
])("gives up the table when %s", (_, latest) => {
  expect(nextDisplayed(trying, latest, 6)).toEqual({ table: latest });
});

test("keeps the table until the cluster has recovered, but not forever", () => {
  expect(nextDisplayed(trying, table("booting"), 6)).toEqual(trying);
  expect(nextDisplayed(trying, table("before"), 6)).toEqual(before);
  expect(nextDisplayed(trying, table("broken"), 5 + RECOVERY_MS)).toEqual({ table: table("broken") });
});

test("gives up a table that counts a host as off when that host is on again", () => {
  expect(nextDisplayed({ table: table("without m1", ["m1"]) }, table("after"), 5)).toEqual({ table: table("after") });
});
