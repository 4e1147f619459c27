/** Tests the overview of learners' records in each format. */
import { marked } from "marked";
import { describe, expect, it } from "vitest";
import { overview } from "./overview.ts";
import type { Progress } from "../drills/progress.ts";

const record = (learner: string, drill = "first-key"): Progress => ({
  version: 1,
  learner,
  attempts: [
    { drill, seed: 1, at: 1, seconds: 2, passed: true, points: 100, hints: 0, dangers: [], lost: -1, outageMs: -1 },
  ],
});

describe("an overview", () => {
  it("of old records has a row for each file", () => {
    const all = [record("Zoë"), record("Zoë")];
    expect(overview(all, [], "markdown")).toBe(
      `# Drills: an overview\n\n| learner | first-key | passed |\n|---|---:|---:|\n${"| Zoë | 100 | 1 |\n".repeat(2)}`,
    );
    expect(overview(all, [], "csv")).toBe(
      `\uFEFFlearner,drill,attempts,passed,best points,best seconds,hints,dangerous acts,writes lost,longest outage s,kind,name,correct answers,failed,learner ID\n${"Zoë,first-key,1,yes,100,2,0,,,,drill,first-key,,,\n".repeat(2)}`,
    );
    expect(JSON.parse(overview(all, [], "json"))).toEqual(all);
  });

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
    expect(overview([record(name)], [], "csv").split("\n")[1]).toBe(
      `${cell},first-key,1,yes,100,2,0,,,,drill,first-key,,,`,
    );
  });
});
