/** Tests the way of results from a learner's record to a teacher's summary. */
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { zip } from "../recovery/backup/testing/containers.ts";
import { type Attempt, type Progress, readProgress, saveLesson } from "../drills/progress.ts";
import { chosenName, exportResults } from "./learner.ts";
import { overview } from "./overview.ts";
import { readResultFiles, readResults } from "./results-file.ts";
import { learnersOf } from "./roster.ts";
import { summarize } from "./summary.ts";

let directory: string;
beforeEach(() => void (directory = mkdtempSync(join(tmpdir(), "quorum-results-"))));
afterEach(() => rmSync(directory, { recursive: true }));

const attempt = (at: number, ...failed: string[]): Attempt => ({
  ...{ drill: "restore", seed: 1, at, seconds: 2, hints: 0, dangers: [], lost: -1, outageMs: -1 },
  passed: failed.length === 0,
  points: 100 - 30 * failed.length,
  failed: failed.map((id) => ({ id, name: `Check ${id} (${at})` })),
});
const record = (learner: string, id: string, ...attempts: Attempt[]): Progress => ({
  version: 1,
  id,
  learner,
  namedAt: attempts.length,
  attempts,
});
const summaryOf = (...records: Progress[]) => summarize(learnersOf(records), { drill: [] });
const namesOf = (...records: Progress[]): string[] => summaryOf(...records).rows.map(({ learner }) => learner);

describe("a learner's export", () => {
  const mine = () => ({ file: join(directory, "drills.json"), learner: "root" });

  it("has the chosen name instead of the account's, and keeps its ID", () => {
    saveLesson(mine(), { lesson: "terms", at: 1, questions: [] });
    const { id } = readProgress(mine().file, "");
    expect(id).toMatch(/^[0-9a-f-]{36}$/);
    expect(chosenName(mine())).toBe("");
    const { name, text } = exportResults(mine(), "  Zoë / O'Neil\n", 5);
    expect(name).toBe(`results-zoë-o-neil-${id!.slice(0, 4)}.json`);
    expect(JSON.parse(text)).toMatchObject({ id, learner: "Zoë / O'Neil", lessons: [{ lesson: "terms" }] });
    saveLesson(mine(), { lesson: "majority", at: 2, questions: [] });
    expect(chosenName(mine())).toBe("Zoë / O'Neil");
  });

  it.runIf(process.platform === "linux")("names the record on a full disk, and leaves it as it was", () => {
    exportResults(mine(), "Ada", 5);
    symlinkSync("/dev/full", `${mine().file}.${process.pid}.new`);
    expect(() => exportResults(mine(), "Bob", 6)).toThrow("drills.json cannot be written: no space left on device");
    expect([chosenName(mine()), readdirSync(directory)]).toEqual(["Ada", ["drills.json"]]);
  });

  it("leaves an old record readable for the release that wrote it", () => {
    writeFileSync(mine().file, JSON.stringify({ version: 1, learner: "root", attempts: [attempt(1)] }));
    expect(JSON.parse(exportResults(mine(), "Ada", 5).text)).toMatchObject({ version: 2, attempts: [attempt(1)] });
  });

  it.each(["", " \u0007 ", "x".repeat(81)])("refuses the name %j", (name) => {
    exportResults(mine(), "Ada", 5);
    const before = readFileSync(mine().file, "utf8");
    expect(() => exportResults(mine(), name, 6)).toThrow(/^a name /);
    expect(readFileSync(mine().file, "utf8")).toBe(before);
  });
});

describe("a file of results", () => {
  const zoe = record("Zoë", "aaaa", attempt(1));
  const text = JSON.stringify(zoe, null, 1).replaceAll("\n", "\r\n");

  it.each([
    ["UTF-8 with a byte order mark", Buffer.from(`\uFEFF${text}`)],
    ["UTF-16", Buffer.from(`\uFEFF${text}`, "utf16le")],
    ["big-endian UTF-16", Buffer.from(`\uFEFF${text}`, "utf16le").swap16()],
    ["UTF-16 without a byte order mark", Buffer.from(text, "utf16le")],
    ["Windows-1252", Buffer.from(text, "latin1")],
    ["gzip", gzipSync(text)],
    ["an overview", Buffer.from(overview([zoe], [], "json"))],
  ])("may be %s", async (_, bytes) => {
    expect(await readResults(bytes, "zoe.json")).toEqual({ records: [zoe], problems: [] });
  });

  it("may be a zip archive, in which a bad file is named", async () => {
    const archive = zip({ "zoe/r.json": text, "__MACOSX/zoe/._r.json": "\0", "essay.pdf": "%PDF", "bob.json": "{}" });
    expect(await readResults(archive, "all.zip")).toEqual({
      records: [zoe],
      problems: ["bob.json in all.zip is not a drill record: version: missing"],
    });
    expect((await readResults(archive.subarray(0, 100), "all.zip")).problems[0]).toMatch(/^all.zip cannot be unpacked/);
  });

  const ofDrills = (count: number, prefix = "d"): Attempt[] =>
    Array.from({ length: count }, (_, at) => ({ ...attempt(1), drill: `${prefix}${at}` }));
  const learners = (count: number): string =>
    JSON.stringify(ofDrills(count).map((one) => record(one.drill, one.drill, one)));

  it.each([
    ["too many records", () => learners(5001), "was not added: an overview can have at most 5000 records"],
    ["too many cells", () => learners(1500), "was not added: an overview can have at most 2000000 cells"],
    [
      "as many drills as an overview can have",
      () => JSON.stringify(record("Bob", "b", ...ofDrills(5000))),
      "was not added: an overview can have at most 5000 drills, lessons and exams",
    ],
    [
      "a deeply nested field",
      () => text.replace('"seed"', `"x":${"[".repeat(1e5)}${"]".repeat(1e5)},"seed"`),
      "is nested more than 16 levels deep",
    ],
    [
      "a long name",
      () => JSON.stringify(record("x".repeat(257), "b")),
      "is not a drill record: learner: expected a string of at most 256 characters",
    ],
  ])("does not block the others with %s", async (_, content, problem) => {
    const files = { "odd.json": content(), "zoe.json": text };
    for (const [name, one] of Object.entries(files)) writeFileSync(join(directory, name), one);
    expect(await readResultFiles([directory])).toEqual({
      records: [zoe],
      problems: [`${join(directory, "odd.json")} ${problem}`],
    });
    expect(await readResults(zip(files), "all.zip")).toEqual({
      records: [zoe],
      problems: [`odd.json in all.zip ${problem}`],
    });
  });

  it("is not unpacked a second time inside a zip archive, which would multiply the limit", async () => {
    const { problems } = await readResults(zip({ "zoe.json": gzipSync(text) }), "all.zip");
    expect(problems).toEqual(["zoe.json in all.zip is not a drill record: it is not JSON"]);
  });

  it("is named if it cannot be read, and the others still count", async () => {
    const files = { "a.json": "", "b.json": text, "c.json": "%PDF-1.7", "d.json": '{"version":9}', "e.txt": "notes" };
    mkdirSync(join(directory, "in"));
    for (const [name, content] of Object.entries(files)) writeFileSync(join(directory, "in", name), content);
    const { records, problems } = await readResultFiles([join(directory, "in"), join(directory, "typo.json")]);
    expect(records).toEqual([zoe]);
    expect(problems.map((line) => line.replace(/^.*[/\\]/, ""))).toEqual([
      "a.json is empty",
      "c.json is not a drill record: it is not JSON",
      expect.stringMatching(/^d.json was written by a later release/),
      "typo.json does not exist",
    ]);
  });
});

describe("the rows of an overview", () => {
  const first = record("Ada", "aaaa-1", attempt(1, "data"));
  const second = record("Ada", "aaaa-1", attempt(1, "data"), attempt(2));

  it("are two for two learners with the same name", () => {
    expect(namesOf(first, record("ada", "bbbb-1"), record("Bob", "cccc-1"))).toEqual([
      "Ada (aaaa)",
      "ada (bbbb)",
      "Bob",
    ]);
  });

  it("are one for a learner who hands in twice, in either order", () => {
    for (const records of [
      [first, second],
      [second, first],
    ])
      expect(learnersOf(records).map((one) => one.record)).toEqual([second]);
  });

  it("are one for a learner who corrects their name, with a note", () => {
    const { rows, notes } = summaryOf({ ...second, learner: "Ada Lovelace" }, first);
    expect(rows).toEqual([{ learner: "Ada Lovelace", cells: [{ passed: true, score: "100" }] }]);
    expect(notes).toEqual(["The results of Ada Lovelace were also handed in as Ada."]);
  });

  it("are two for learners whose computers were cloned with one ID", () => {
    expect(namesOf(second, record("Bob", "aaaa-1", attempt(1, "data"), attempt(3)))).toEqual(["Ada", "Bob"]);
  });

  it("are never merged for records without an ID", () => {
    const old: Progress = { version: 1, learner: "root", attempts: [] };
    expect(namesOf(old, old)).toEqual(["root", "root"]);
  });
});

describe("a class's results", () => {
  const lesson = (at: number, correct: boolean) => ({
    lesson: "terms",
    at,
    questions: [
      { id: "q1", text: "=Who votes?", correct },
      { id: "q2", text: "Who leads?", correct: true },
    ],
  });
  const { failed: _, ...oldAttempt } = attempt(1, "data");
  const all: Progress[] = [
    {
      ...record("Zoë", "aaaa", attempt(1, "data", "quorum"), attempt(2, "data"), attempt(3)),
      version: 2,
      lessons: [lesson(4, false), lesson(5, true)],
      exams: [{ code: "AB-CD", at: 6, passed: false, points: 40, tasks: [{ drill: "restore", points: 40 }] }],
    },
    { ...record("Bob", "bbbb", attempt(7, "data")), version: 2, lessons: [lesson(8, true)] },
    { version: 1, learner: "root", attempts: [oldAttempt] },
  ];

  it("count each learner once for a failed check, and only if their record has checks", () => {
    expect(summaryOf(...all).failures).toEqual([
      { kind: "drill", name: "restore", text: "Check data (2)", failed: 2, stillFailed: 1, attempted: 2 },
      { kind: "lesson", name: "terms", text: "=Who votes?", failed: 1, stillFailed: 0, attempted: 2 },
      { kind: "drill", name: "restore", text: "Check quorum (1)", failed: 1, stillFailed: 0, attempted: 2 },
    ]);
  });

  it("have lessons, exams and failures in further columns of the CSV", () => {
    expect(overview(all, [], "csv").split("\n")).toEqual([
      "\uFEFFlearner,drill,attempts,passed,best points,best seconds,hints,dangerous acts,writes lost,longest outage s,kind,name,correct answers,failed,learner ID",
      "Zoë,restore,3,yes,100,2,0,,,,drill,restore,,,aaaa",
      "Zoë,,2,yes,,,,,,,lesson,terms,1 of 2,'=Who votes?,aaaa",
      "Zoë,,1,no,40,,,,,,exam,AB-CD,,restore,aaaa",
      "Bob,restore,1,no,70,2,0,,,,drill,restore,,Check data (7),bbbb",
      "Bob,,1,yes,,,,,,,lesson,terms,2 of 2,,bbbb",
      "root,restore,1,no,70,2,0,,,,drill,restore,,,",
      "",
    ]);
  });

  it.each(["markdown", "html"] as const)("number the lessons of the course in %s", (format) => {
    expect(overview(all, [], format, ["first", "terms"]).match(/2\\?\. terms/g)).toHaveLength(2);
    expect(overview(all, [], format, ["first"])).not.toContain(". terms");
  });

  it("have them in further tables of Markdown and HTML", () => {
    const markdown = overview(all, [], "markdown");
    for (const line of ["| Bob | 70 (not passed) | 0 |", "| Zoë | 1 of 2 | 1 |", "| Zoë | 40 (not passed) | 0 |"])
      expect(markdown).toContain(line);
    expect(markdown).toContain("| Check data (2) | drill restore | 2 of 2 | 1 |");
    expect(overview(all, [], "html")).toContain("<td>Check data (2)</td><td>drill restore</td><td>2 of 2</td>");
  });
});
