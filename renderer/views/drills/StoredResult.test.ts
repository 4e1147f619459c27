// @vitest-environment happy-dom
/** Opening attempts and exams again in the Practice view. */
import { expect, test } from "vitest";
import type { StoredResult } from "../../../core/contract/drills/results.ts";
import type { DrillView } from "../../../core/contract/drills/state.ts";
import { showResult } from "../../actions/drills.ts";
import { resultReplies } from "../../testing/drill-results.ts";
import { etcdLab } from "../../testing/lab-states.ts";
import { StoredLab } from "../../testing/stored-lab.ts";
import { Ui } from "../../testing/ui.ts";
import DrillPane from "./DrillPane.svelte";
import DrillsView from "./DrillsView.svelte";

const practice = (): Promise<Ui> => Ui.mount(DrillsView, new StoredLab(etcdLab().state, resultReplies()));

const check = { name: "A check", passed: false, reason: "", greenAt: null };
const OPEN: DrillView = {
  ...{ id: "drill~1", name: "nospace", title: "Clear an alarm", level: 1, minutes: 5, flavour: "systemd", seed: 1 },
  ...{ phase: "open", problem: "", steps: [], startedAt: 0, host: "m1", why: "", task: "", writes: false },
  ...{ service: null, passing: 0, concealed: false, revealed: null, hints: [], hintsLeft: 0, report: null },
  ...{ hintCosts: 5, dangerCosts: 15 },
  figures: { acknowledged: 0, longestMs: 0, totalMs: 0, downSince: null, commands: 0, dangers: 0 },
  checks: [
    { ...check, id: "a" },
    { ...check, id: "b", deferred: true },
  ],
};

test("an attempt opens from its drill, with its date, task and commands, and what is wrong comes first", async () => {
  const ui = await practice();
  await ui.click(/^Not passed: 87 points/);
  expect(ui.text("debrief-failed")).toBe("Failed: NOSPACE is active Required: No alarm is active");
  expect(ui.text("debrief")).toMatch(/Ended .*2026.*NOSPACE is active.*Make the cluster writable.*The quota was small/);
  expect(ui.text("debrief-typed")).toContain("quorum-lab diagnose etcd.log");
  await ui.click("Back");
  expect(ui.text("drills-list")).toContain("Clear an alarm");
});

test("a debrief shows no raw backticks, and does not mark an exit code as a failure", async () => {
  const ui = await practice();
  await ui.click(/^Not passed: 87 points/);
  expect(ui.text("debrief")).toContain("alarm disarm");
  expect(ui.text("debrief")).not.toContain("`");
  expect(ui.text("debrief-typed")).toContain("exit code 1");
  expect(ui.element("debrief-typed").querySelector(".bad")).toBeNull();
});

test("an attempt of an earlier release shows its figures, and says that it has no debrief", async () => {
  const ui = await practice();
  await ui.click(/^Passed: 85 points/);
  expect(ui.text("result-summary")).toMatch(/Passed: 85 points.*No debrief was stored.*Seed ?7.*revealed cause ?3/);
});

test("an interrupted exam opens from the list of results, and so does the debrief of its task", async () => {
  const ui = await practice();
  await ui.click("Your results");
  await ui.click(/Exam AB-CD/);
  expect(ui.text("exam")).toMatch(/Passed: 87%.*This exam was interrupted/);
  await ui.click("Debrief: Clear an alarm");
  expect(ui.text("debrief")).toMatch(/87 of 100 Failed: NOSPACE is active.*quorum-lab diagnose/);
});

test("a task that was not graded is not said to have had no commands", async () => {
  const replies = resultReplies();
  const open = (args: { id: string }) => {
    const stored = replies["results.open"]!(args) as StoredResult;
    if (stored.kind !== "exam" || stored.details === null) return stored;
    const debriefs = stored.details.debriefs.map((debrief) => ({ ...debrief, report: null }));
    return { ...stored, details: { ...stored.details, debriefs } };
  };
  const ui = await Ui.open("drills", new StoredLab(etcdLab().state, { ...replies, "results.open": open }));
  await ui.click("Your results");
  await ui.click(/Exam AB-CD/);
  await ui.click("Debrief: Clear an alarm");
  expect(ui.text("debrief-typed")).toContain("This task was not graded, so no commands were stored.");
});

test("an earlier debrief does not open during a drill", async () => {
  const ui = await Ui.open("drills", new StoredLab(etcdLab().state, resultReplies(OPEN)));
  showResult(ui.app, "00000000a1");
  await ui.advance();
  expect(ui.text()).toContain("Finish it before you open an earlier result.");
  expect(ui.text()).not.toContain("The quota was small");
});

test("the pane counts every check that it lists", async () => {
  const ui = await Ui.mount(DrillPane, new StoredLab(etcdLab().state, resultReplies(OPEN)));
  ui.app.drills.follow();
  await ui.advance();
  expect(ui.text()).toContain("0 of 2 passing; 1 runs when you finish");
});
