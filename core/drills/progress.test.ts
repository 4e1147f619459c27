/** Tests reading and writing a learner's record. */
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";
import { attemptOf, saveAttempt, readProgress } from "./progress.ts";
import type { Report } from "./run/report.ts";

const report = (drill: string): Report => ({
  drill,
  title: drill,
  level: 1,
  seed: 1,
  solution: "",
  passed: true,
  points: 90,
  account: [],
  startedAt: 1000,
  submittedAt: 61_000,
  endedAt: 61_000,
  atHandover: [],
  checks: [],
  rpo: undefined,
  rto: undefined,
  faults: undefined,
  clusters: {},
  commands: [],
  dangers: [],
  hints: [],
  timeline: [],
  allow: [],
  task: "",
  cause: "",
  steps: [],
  debrief: "",
  links: [],
  wrongWays: [],
});

let directory: string;
let file: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "quorum-progress-"));
  file = join(directory, "drills.json");
});
afterEach(() => rmSync(directory, { recursive: true, force: true }));

it("a record is created with the first attempt, and later attempts are appended", () => {
  saveAttempt(file, "ada", report("one"));
  saveAttempt(file, "ada", report("two"));
  expect(readProgress(file, "").attempts).toEqual([attemptOf(report("one")), attemptOf(report("two"))]);
  expect(readdirSync(directory)).toEqual(["drills.json"]);
});

it("a record from a later release is rejected by name and left unchanged", () => {
  const theirs = JSON.stringify({ version: 3, learner: "ada", attempts: "elsewhere" });
  writeFileSync(file, theirs);
  expect(() => readProgress(file, "")).toThrow(
    `${file} was written by a later release of Quorum Lab: its format version is 3`,
  );
  expect(() => saveAttempt(file, "ada", report("one"))).toThrow("later release");
  expect(readFileSync(file, "utf8")).toBe(theirs);
});

it("a new attempt keeps every field of the stored results, including undeclared fields", () => {
  const extra = { note: "mine", constructor: 1, prototype: 2, ["__proto__"]: 3 };
  const stored = {
    attempts: [{ ...attemptOf(report("one")), failed: [{ id: "a", name: "A", ...extra }], ...extra }],
    lessons: [{ lesson: "reads", at: 1, questions: [], ...extra }],
    exams: [{ code: "A", at: 1, passed: true, points: 70, tasks: [{ drill: "one", points: 70, ...extra }] }],
  };
  const head = { version: 2, id: "a1", learner: "ada", namedAt: 5 };
  writeFileSync(file, JSON.stringify({ ...head, ...stored }));
  saveAttempt(file, "ada", report("two"));
  const expected = { ...head, ...stored, attempts: [...stored.attempts, attemptOf(report("two"))] };
  expect(readFileSync(file, "utf8")).toBe(`${JSON.stringify(expected, null, 1)}\n`);
});

it("a record opens if an optional field is null, or if its ID or the time of its name has another type", () => {
  writeFileSync(file, JSON.stringify({ version: 2, id: 7, learner: "ada", namedAt: "", attempts: [], exams: null }));
  expect(readProgress(file, "")).toEqual({ version: 2, learner: "ada", attempts: [] });
});

it.each([
  [{ version: 0 }, "version: expected one of 1, 2"],
  [{ id: "x".repeat(257) }, "id: expected a string of at most 256 characters"],
  [{ attempts: [{ ...attemptOf(report("one")), points: "90" }] }, "attempts[0].points: expected a number"],
  [{ lessons: [{ lesson: "reads", at: 1 }] }, "lessons[0].questions: missing"],
  [{ exams: "none" }, "exams: expected a list"],
])("an invalid record is left unchanged, and the error names the file and the field: %#", (fields, problem) => {
  const text = JSON.stringify({ version: 2, learner: "ada", attempts: [], ...fields });
  writeFileSync(file, text);
  expect(() => saveAttempt(file, "ada", report("one"))).toThrow(`${file} is not a drill record: ${problem}`);
  expect(readFileSync(file, "utf8")).toBe(text);
});

const hasFlock = process.platform === "linux" && spawnSync("flock", ["--version"]).error === undefined;

it.skipIf(!hasFlock)(
  `an attempt waits for another window's lock on the record${hasFlock ? "" : " (needs Linux and flock(1))"}`,
  async () => {
    saveAttempt(file, "ada", report("one"));
    const theirs = join(directory, "theirs");
    writeFileSync(
      theirs,
      JSON.stringify({ version: 1, learner: "ada", attempts: [attemptOf(report("one")), attemptOf(report("theirs"))] }),
    );
    const other = spawn("flock", ["-x", file, "-c", `echo held; sleep 0.3; mv '${theirs}' '${file}'`], {
      stdio: ["ignore", "pipe", "inherit"],
    });
    const ended = once(other, "exit");
    await once(other.stdout, "data");
    saveAttempt(file, "ada", report("ours"));
    await ended;
    expect(readProgress(file, "").attempts.map(({ drill }) => drill)).toEqual(["one", "theirs", "ours"]);
  },
);

it.each(["utf8", "utf16le"] as const)("a record is read with a byte order mark in %s", (encoding) => {
  const record = { version: 1, learner: "ada", attempts: [attemptOf(report("one"))] };
  writeFileSync(file, Buffer.from(`\uFEFF${JSON.stringify(record)}`, encoding));
  expect(readProgress(file, "")).toEqual(record);
});
