/** Tests the overview of learners' records in each format. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { marked } from "marked";
import { describe, expect, it, onTestFinished } from "vitest";
import { overview } from "./overview.ts";
import { type Progress, readProgress, readRecords } from "../drills/progress.ts";

const record = (learner: string, drill = "first-key"): Progress => ({
  version: 1,
  learner,
  attempts: [
    { drill, seed: 1, at: 1, seconds: 2, passed: true, points: 100, hints: 0, dangers: [], lost: -1, outageMs: -1 },
  ],
});

describe("an overview", () => {
  it("counts a drill that it does not know in every format", () => {
    const all = [record("ada", "our-own")];
    expect(overview(all, ["first-key"], "markdown")).toContain(
      "| learner | our-own | passed |\n|---|---:|---:|\n| ada | 100 | 1 |\n",
    );
    expect(overview(all, ["first-key"], "html")).toContain("<tr><td>ada</td><td>100</td><td>1</td></tr>");
    expect(overview(all, ["first-key"], "csv")).toContain("ada,our-own,1,yes,100");
  });

  it("keeps markup in a name as text", () => {
    const name = "<img src=x> **a** | [b](https://example.invalid)";
    const cell = "<td>&lt;img src=x&gt; **a** | [b](https://example.invalid)</td>";
    expect(marked.parse(overview([record(name)], [], "markdown"))).toContain(cell);
    expect(overview([record(name)], [], "html")).toContain(cell);
  });

  it.each(["markdown", "html", "csv", "json"] as const)("passes no control character to a terminal as %s", (format) => {
    expect(overview([record("a\u001b[2J\u009b1m\r", "b\u0007")], [], format)).not.toMatch(/[^\P{Cc}\n]/u);
  });

  it.each([
    ["=1+1", "'=1+1"],
    ["\t@x", "' @x"],
    ["a;=1+1", `"a;'=1+1"`],
    ["Anne-Marie", "Anne-Marie"],
  ])("writes the name %j to CSV so that it is not a formula", (name, cell) => {
    expect(overview([record(name)], [], "csv").split("\n")[1]).toBe(`${cell},first-key,1,yes,100,2,0,,,`);
  });
});

describe("a learner's record file", () => {
  const fileWith = (content: string | Buffer): string => {
    const directory = mkdtempSync(join(tmpdir(), "quorum-records-"));
    onTestFinished(() => rmSync(directory, { recursive: true }));
    writeFileSync(join(directory, "drills.json"), content);
    return join(directory, "drills.json");
  };

  it.each(["utf8", "utf16le"] as const)("is read with a byte order mark in %s", (encoding) => {
    const file = fileWith(Buffer.from(`\uFEFF${JSON.stringify(record("ada"))}`, encoding));
    expect(readProgress(file, "")).toEqual(record("ada"));
    expect(readRecords(file)).toEqual([record("ada")]);
  });

  it("may be an overview that was saved as JSON", () => {
    const all = [record("ada"), record("bob\u009b")];
    expect(readRecords(fileWith(overview(all, [], "json")))).toEqual(all);
  });

  it("is an error for a teacher if it is missing or empty", () => {
    expect(() => readRecords(fileWith(""))).toThrow("drills.json is empty");
    expect(() => readRecords(`${fileWith("")}x`)).toThrow("drills.jsonx does not exist");
  });
});
