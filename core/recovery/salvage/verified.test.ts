/** A complete result is called exact only if a checksum or a second copy has confirmed it. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { TestBackups } from "../backup/testing/backups.ts";
import { logOf, overwrite, put } from "./testing/directories.ts";
import { Workspace } from "./testing/workspace.ts";

const [workspace, backups] = [new Workspace(), new TestBackups()];
afterAll(() => [workspace, backups].forEach((one) => one.close()));

const log = logOf(Array.from({ length: 40 }, (_, at) => put(`k${at}`, `<${at}>${"x".repeat(900)}`)));
const EXACT = { complete: true, exact: true, verdict: expect.stringMatching(/^Exact up to revision/) };
const UNVERIFIED = {
  complete: true,
  exact: false,
  verdict: expect.stringMatching(/^Complete up to revision \d+, but not verified: /),
};
const flip = (bytes: Buffer, at: number): number => (bytes[at + 10]! ^= 1);

async function damaged(segments: (typeof log)[], text: string, change: (bytes: Buffer, at: number) => unknown) {
  const path = await workspace.directory({ commits: [log], segments });
  overwrite(join(path, "member/snap/db"), text, change);
  return path;
}

test("a changed bit in a value from before the WAL is not called exact", async () => {
  const report = await workspace.salvage(await damaged([log.slice(20)], "<5>", flip));
  expect(report).toMatchObject({ ...UNVERIFIED, values: { k5: expect.stringContaining("xyx") } });
});

test("the WAL confirms the values, and replaces a changed value", async () => {
  expect(await workspace.salvage({ commits: [log], segments: [log] })).toMatchObject(EXACT);
  const report = await workspace.salvage(await damaged([log], "<5>", flip));
  expect([report, report.values["k5"]!.includes("y")]).toMatchObject([EXACT, false]);
});

test("another member's database confirms the values", async () => {
  expect(await workspace.salvage({ commits: [log] })).toMatchObject(UNVERIFIED);
  expect(await workspace.salvage({ commits: [log] }, { commits: [log] })).toMatchObject(EXACT);
});

test("a record that only another member has is not confirmed by that member", async () => {
  const zeroPage = (bytes: Buffer, at: number): Buffer => bytes.fill(0, at - (at % 4096), at - (at % 4096) + 4096);
  const inputs = [await damaged([], "<10>", zeroPage), await damaged([], "<30>", zeroPage)];
  expect(await workspace.salvage(...inputs)).toMatchObject({ ...UNVERIFIED, keys: 40 });
});

test("a snapshot's digest confirms it, unless that digest is missing or wrong", async () => {
  const bytes = readFileSync(backups.fixture("plain"));
  expect(await workspace.salvage(backups.file(bytes))).toMatchObject({ ...EXACT, warnings: [] });
  expect(await workspace.salvage(backups.file(bytes.subarray(0, -32)))).toMatchObject(UNVERIFIED);
  flip(bytes, bytes.indexOf("made-up-shop"));
  const report = await workspace.salvage(backups.file(bytes));
  expect(report).toMatchObject({ complete: false, verdict: expect.stringMatching(/^Partial: .*does not match/) });
  // The result has a valid digest, and must still show its origin.
  expect(await (await backups.open(report.file)).warnings()).toEqual([expect.stringContaining("partial result")]);
});
