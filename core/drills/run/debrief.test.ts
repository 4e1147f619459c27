/** Tests the debrief in Markdown and HTML, and what the record keeps of an attempt. */
import { describe, expect, it } from "vitest";
import { overview } from "../../classroom/overview.ts";
import { attemptOf, best } from "../progress.ts";
import { report } from "../testing/samples.ts";
import { toHtml, toMarkdown } from "./debrief.ts";

describe("the debrief", () => {
  it("as Markdown has the result, numbers, lost writes, dangerous actions and events", () => {
    const text = toMarkdown(report);
    for (const part of [
      "| Acknowledged writes lost (RPO) | 1 of 10 |",
      "1 min 1 s for the longest outage of etcd",
      "- [ ] two: so",
      "Lost: /ledger/000007.",
      "+00:01.0 $ m1: echo '<b>'",
      'Misconception: "Do nothing." Time.',
      "| Faults | 1 of 2 fixed, 1 wrong report |",
      "| etcd on m2 was killed | +00:04.0 | 4.0 s | 7.0 s |",
      "| +00:19.0 | not found | not fixed |",
    ])
      expect(text).toContain(part);
  });
  it("begins with the cause and the worked solution, and ends with the event log", () => {
    const text = toMarkdown(report);
    expect(text.match(/(?<=^## ).*/gm)?.join(", ")).toBe(
      "Cause, Debrief, Worked solution, Your commands, Next step, Checks, Score, Faults, Dangerous actions, Common mistakes, Further reading, What happened",
    );
    expect(text).toContain("Find the `leader`.\n\n```\netcdctl endpoint status < /dev/null\n```");
    expect(toHtml(report)).toContain(
      "<p>Find the <code>leader</code>.</p>\n<pre>etcdctl endpoint status &lt; /dev/null",
    );
  });
  it("says what is wrong before the cause, and shows no raw backticks in HTML", () => {
    expect(toMarkdown(report)).toMatch(/^# .*\n\n.*not passed\.\n\n- Failed: so \(required: two\)\n/);
    expect(toHtml({ ...report, wrongWays: [{ title: "Run `rm`", costs: "" }] })).toContain("Run <code>rm</code>");
  });
  it("recommends the same drill after a failure, and the next one after a pass", () => {
    const next = { name: "b", title: "Drill B" };
    expect(toMarkdown({ ...report, next })).toContain("Try again with another seed: `quorum-lab drill run a`");
    expect(toMarkdown({ ...report, next, passed: true })).toContain("Drill B: `quorum-lab drill run b`");
  });
  it.each([toMarkdown, toHtml])("lists as dangerous only the actions that it counts", (render) => {
    const text = render({ ...report, dangers: [{ ...report.dangers[0]!, counts: false }] });
    expect(text.match(/Dangerous actions.{0,12}?\d|Dangerous actions|Expected risks/g)).toEqual([
      expect.stringMatching(/0$/),
      "Expected risks",
    ]);
    expect(render(report)).not.toContain("Expected risks");
  });
  it("does not count the final checks as the learner's time", () => {
    expect(toMarkdown(report)).toContain("| Time | 1 min 15 s, not counting 15.0 s for the final checks |");
    expect(toMarkdown({ ...report, submittedAt: 120_800, endedAt: 120_900 })).toContain("| Time | 2 min 0 s |");
    expect(attemptOf(report).seconds).toBe(75);
  });
  it("omits the sections that an older drill does not have", () => {
    const text = toMarkdown({ ...report, cause: "", steps: [{ explanation: "", commands: "true" }] });
    expect(text).not.toContain("## Cause");
    expect(text).toContain("## Worked solution\n\n```\ntrue\n```");
  });
  it("keeps a command that contains a code fence inside its block", () => {
    const commands = [{ at: 0, host: "m1", line: "cat <<E\n```\nE", status: 1 }];
    expect(toMarkdown({ ...report, commands })).toContain("````\nm1# cat <<E\n```\nE   (exit 1)\n````");
  });
  it("as HTML has the same content, and escapes untrusted markup", () => {
    const text = toHtml(report);
    expect(text).toContain("<title>A &lt;drill&gt;</title>");
    expect(text).toContain("echo '&lt;b&gt;'");
    expect(text).not.toContain("echo '<b>'");
    expect(text).toContain("<code>code</code>");
  });
});

describe("the record of a learner", () => {
  it("keeps the best attempt, and gives an overview of many learners", () => {
    const attempts = [attemptOf(report), { ...attemptOf(report), points: 90, passed: true, seconds: 20 }];
    const all = [
      { version: 1 as const, learner: "ada", attempts },
      { version: 1 as const, learner: "bob, jr", attempts: [] },
    ];
    expect(best(all[0]!, "a")).toMatchObject({ points: 90 });
    expect(overview(all, [], "csv")).toContain("ada,a,2,yes,90,20,1,quorum-lost,1,61.0,drill,a,,two,\n");
    expect(overview(all, ["a", "b"], "markdown")).toContain("| ada | 90 | 1 |\n| bob, jr |  | 0 |\n");
  });
});
