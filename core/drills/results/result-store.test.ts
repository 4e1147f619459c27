/** Tests storing attempts with their debriefs, and reading them again. */
import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";
import { DrillLibrary } from "../format/library.ts";
import { attemptOf, ATTEMPTS_MAX, best, type Progress, readProgress } from "../progress.ts";
import { report } from "../testing/samples.ts";
import { idOfReport, ResultStore } from "./result-store.ts";

let base: string;
let store: ResultStore;
beforeEach(() => {
  base = mkdtempSync(join(tmpdir(), "quorum-results-"));
  store = new ResultStore({ file: join(base, "drills.json"), learner: "ada" });
});
afterEach(() => rmSync(base, { recursive: true }));

const id = idOfReport(report);
const debriefFile = (): string => join(base, "debriefs", `${id}.json`);
const progress = (): Progress => readProgress(join(base, "drills.json"), "");

it("a debrief is read again with every field, and its commands are not in the record", () => {
  store.addAttempt(report);
  expect(store.list(new DrillLibrary(base))).toMatchObject([{ id, kind: "attempt", at: report.endedAt, points: 40 }]);
  expect(store.debrief(id)?.report).toEqual(report);
  expect(readFileSync(join(base, "drills.json"), "utf8")).not.toContain("echo");
});

it.skipIf(process.platform === "win32")("only its owner can read a debrief", () => {
  store.addAttempt(report);
  expect(statSync(debriefFile()).mode & 0o077).toBe(0);
});

it("a pass is the best attempt, although a failed attempt has more points", () => {
  store.addAttempt({ ...report, points: 87 });
  store.addAttempt({ ...report, passed: true, points: 85, endedAt: 100_000 });
  expect(best(progress(), "a")).toMatchObject({ passed: true, points: 85 });
});

it("a full record drops its oldest attempt with its debrief, but never the best attempt at a drill", () => {
  const pass = { ...report, passed: true, endedAt: 1 };
  const last = { ...report, endedAt: 2 };
  for (const one of [pass, report]) store.addAttempt(one);
  const others = Array.from({ length: ATTEMPTS_MAX - 2 }, (_, seed) => ({ ...attemptOf(report), seed: 100 + seed }));
  writeFileSync(
    join(base, "drills.json"),
    JSON.stringify({ ...progress(), attempts: [...progress().attempts, ...others] }),
  );
  store.addAttempt(last);
  expect([progress().attempts.length, best(progress(), "a")?.passed]).toEqual([ATTEMPTS_MAX, true]);
  expect(readdirSync(join(base, "debriefs")).sort()).toEqual(
    [pass, last].map((one) => `${idOfReport(one)}.json`).sort(),
  );
});

it("the score is saved if the debrief cannot be written", () => {
  writeFileSync(join(base, "debriefs"), "");
  expect(() => store.addAttempt(report)).toThrow(/cannot be written: .*only the score was saved/);
  expect(progress().attempts).toHaveLength(1);
});

it("the score is saved if the debrief is too large to be read again", () => {
  const huge = { ...report, task: "x".repeat(32 * 1024 * 1024) };
  expect(() => store.addAttempt(huge)).toThrow("would be larger than 32 MiB; only the score was saved");
  expect([progress().attempts.length, store.debrief(id)]).toEqual([1, undefined]);
});

it.each([
  ['{"version": 1, "kind": "attempt", "report": {}}', "cannot be read: report.drill: missing"],
  ['{"version": 2}', "was written by a later release of Quorum Lab"],
])("the error for the debrief %s names the file and the cause", (text, problem) => {
  store.addAttempt(report);
  writeFileSync(debriefFile(), text);
  expect(() => store.debrief(id)).toThrow(`${debriefFile()} ${problem}`);
  expect(store.addressBlockOf("a", report.seed)).toBeUndefined();
});
