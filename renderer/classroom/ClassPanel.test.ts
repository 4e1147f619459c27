// @vitest-environment happy-dom
/** The Class tab: a learner's results, and the teacher's overview. */
import { afterEach, expect, test, vi } from "vitest";
import type { ClassOutline, ClassView } from "../../core/contract/classroom/state.ts";
import { resultReplies } from "../testing/drill-results.ts";
import { etcdLab } from "../testing/lab-states.ts";
import { StoredLab } from "../testing/stored-lab.ts";
import { Ui } from "../testing/ui.ts";
import LearnView from "../views/learn/LearnView.svelte";
import { LearnStore } from "../views/learn/store.svelte.ts";
import ClassPanel from "./ClassPanel.svelte";
import { ClassroomStore } from "./store.svelte.ts";

const added: ClassView = {
  ...{ name: "mine", title: "My class", description: "", packedAt: 0, exam: "AB-CD", problem: "" },
  ...{ lessons: [], labs: [], incidents: { count: 0, conflict: "" }, drills: [{ name: "nospace", conflict: "" }] },
};
const packed: ClassOutline = {
  ...{ name: "intro", title: "etcd 101", exam: "", lessons: [] },
  drills: [{ name: "intro-drill", title: "Correct a setting" }],
};

const backend = (replies: ConstructorParameters<typeof StoredLab>[1] = {}): StoredLab =>
  new StoredLab(etcdLab().state, {
    ...resultReplies(),
    "class.list": () => ({ classes: [added] }),
    "class.learner": () => ({ learner: "", lessons: 0, drills: 1, exams: 1 }),
    "class.summary": ({ class: shown = "intro" }) => ({
      ...{ shown, classes: [packed], notes: [], map: [] },
      columns: [{ kind: "drill", name: shown === "" ? "nospace" : "intro-drill", passed: 0 }],
      rows: [{ learner: "Ada", cells: [{ passed: false, score: "0" }] }],
      failures: [{ kind: "drill", name: "intro-drill", text: "Run `ls`", failed: 1, stillFailed: 1, attempted: 1 }],
    }),
    ...replies,
  });

afterEach(() => sessionStorage.clear());

test("a class shows the passed attempt and the exam's result, and opens that result", async () => {
  const ui = await Ui.mount(ClassPanel, backend());
  expect(ui.text("class-drill-nospace")).toContain("Passed: 85 points");
  expect(ui.text("class-exam-AB-CD")).toContain("Passed: 87%");
  await ui.click("Debrief: AB-CD");
  expect([ui.app.preferences.get("view"), ui.app.drills.resultId]).toEqual(["drills", "00000000e1"]);
});

test("the overview has the titles of a class that the teacher has not added, and can show all results", async () => {
  const ui = await Ui.mount(ClassPanel, backend());
  expect(ui.text("class-results")).toContain("Correct a setting");
  expect(ui.text("class-failures")).toContain("Run ls");
  const choice = ui.element("class-choice") as HTMLSelectElement;
  choice.value = "";
  choice.dispatchEvent(new Event("change", { bubbles: true }));
  await ui.advance();
  expect(ui.text("class-results")).toContain("Clear an alarm");
});

test("reading results shows its progress, and Cancel leaves out the remaining files", async () => {
  const answers: (() => void)[] = [];
  const collect = (): Promise<{ problems: [] }> =>
    new Promise((resolve) => answers.push(() => resolve({ problems: [] })));
  const ui = await Ui.mount(ClassPanel, backend({ "class.collect": collect }));
  const files = Array.from({ length: 25 }, (_, number) => new File(["{}"], `${number}.json`));
  const done = ui.app.feature(ClassroomStore).collect(files);
  await vi.waitFor(() => expect(answers).toHaveLength(10));
  for (const answer of answers) answer();
  await vi.waitFor(() => expect(answers).toHaveLength(20));
  expect(ui.text("class-overview")).toContain("Reading the results... 10 of 25");
  await ui.click("Cancel");
  for (const answer of answers) answer();
  await ui.advance();
  await done;
  expect(answers).toHaveLength(20);
  expect(ui.text("class-overview")).toContain("Clear 1 learner");
});

test("a large class lists every learner, and a later row gets its cells when it comes into view", async () => {
  let intersect!: (entries: object[]) => void;
  vi.stubGlobal("IntersectionObserver", function (callback: typeof intersect) {
    intersect = callback;
    return { observe: () => undefined, disconnect: () => undefined };
  });
  const rows = Array.from({ length: 300 }, (_, at) => ({ learner: `L${at}`, cells: [{ passed: true, score: "90" }] }));
  const columns = [{ kind: "drill", name: "nospace", passed: 300 }] as const;
  const summary = { shown: "", classes: [], notes: [], map: [], failures: [], columns, rows };
  const ui = await Ui.mount(ClassPanel, backend({ "class.summary": () => summary }));
  expect(ui.text("class-results")).toMatch(/L0 Passed: 90 .* L298 L299 Passed 300 of 300$/);
  intersect([{ isIntersecting: true, target: { sectionRowIndex: 299 } }]);
  await ui.advance();
  expect(ui.text("class-results")).toContain("L298 L299 Passed: 90");
});

test("the Learn page lists the exams, and returns to the Class tab after a reload", async () => {
  const ui = await Ui.mount(LearnView, backend());
  expect(ui.text("learn-exams")).toMatch(/Passed: 87% Exam AB-CD/);
  await ui.click("Class");
  expect(new LearnStore(ui.app).tab).toBe("class");
});

test("the tab does not look empty while the classes are loading", async () => {
  const ui = await Ui.mount(
    ClassPanel,
    new StoredLab(etcdLab().state, { "class.list": () => new Promise(() => undefined) }),
  );
  expect(ui.text("class-panel")).toBe("Loading your classes...");
});
