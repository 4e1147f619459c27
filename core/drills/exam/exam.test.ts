/** Tests an exam's task selection, time limit and scoring. */
import { cpSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { parseExamCode } from "../../contract/drills/exam-code.ts";
import type { ExamSettings } from "../../contract/drills/exam.ts";
import { DrillLibrary } from "../format/library.ts";
import { needsOf, readDrill } from "../format/read-drill.ts";
import type { Report } from "../run/report.ts";
import { score } from "../run/score.ts";
import { check, files, report } from "../testing/samples.ts";
import { createExam, drawTasks, examSeedOf } from "./draw.ts";
import { examDocument, examReportOf } from "./exam-report.ts";
import { type Candidate, Exam } from "./exam.ts";

const drill = (name: string, level: number, topic: "backup" | "security"): Candidate => ({
  name,
  title: name,
  level,
  minutes: 10,
  topic,
  chaos: undefined,
  kubernetes: name === "b",
});
const DRILLS = [drill("a", 1, "backup"), drill("b", 3, "backup"), drill("c", 5, "backup"), drill("d", 2, "security")];
const SETTINGS: ExamSettings = { tasks: 5, level: 3, topic: "backup", seed: 7 };
const checks = (green: boolean[]): Report["checks"] => green.map((passed, at) => check(`c${at}`, passed));
const outcome = (before: boolean[], after: boolean[]): Report => {
  const seen = { atHandover: checks(before), checks: checks(after), dangers: [] };
  return { ...report, ...seen, ...score({ ...seen, hints: 0, allow: [], wrongReports: 0 }) };
};
const two = (): Exam => new Exam(drawTasks(DRILLS, SETTINGS), SETTINGS);

describe("an exam", () => {
  it("takes drills of the topic up to the level, the easiest first", () => {
    expect(two().view.tasks.map(({ name, weight }) => [name, weight])).toEqual([
      ["a", 25],
      ["b", 75],
    ]);
    expect(drawTasks(DRILLS, { ...SETTINGS, kubernetes: true }).map(({ name }) => name)).toEqual(["b"]);
  });

  it("gives a seed the same tasks as earlier releases did", () => {
    const drawn = [1, 2, 3].map((seed) =>
      drawTasks(DRILLS, { tasks: 2, level: 5, topic: "", seed }).map((task) => `${task.name} ${task.seed}`),
    );
    expect(drawn).toEqual([
      ["b 82431", "c 153953"],
      ["d 298310", "b 570873"],
      ["a 471613", "d 455932"],
    ]);
  });

  it("hides scores until it ends, gives partial credit, and none for checks that passed at the start", () => {
    const exam = two();
    exam.begin("b", 0);
    exam.pause(60_000);
    exam.grade("b", outcome([true, false, false], [true, true, false]));
    expect(exam.view).toMatchObject({
      leftMs: 19 * 60_000,
      result: null,
      tasks: [{ done: false }, { done: true, mark: null }],
    });
    exam.begin("a", 500_000);
    exam.pause(500_000);
    exam.grade("a", outcome([true, false], [true, false]));
    expect(exam.view).toMatchObject({
      result: { points: 38, passed: false },
      tasks: [{ mark: { points: 0 } }, { mark: { points: 50, missed: ["so (required: c2)"] } }],
    });
  });

  it("ends when time has run out and the started tasks are graded", () => {
    const exam = two();
    expect(exam.begin("b", 1000)).toBe(20 * 60_000);
    exam.pause(1000 + 20 * 60_000);
    expect(exam.view).toMatchObject({ closed: true, result: null });
    exam.grade("b", outcome([false], [true]));
    expect(exam.view).toMatchObject({
      leftMs: 0,
      result: { points: 75, passed: true },
      tasks: [{ mark: { missed: ["not started"] } }, {}],
    });
  });
});

describe("an exam code", () => {
  const base = mkdtempSync(join(tmpdir(), "quorum-exam-"));
  afterAll(() => rmSync(base, { recursive: true }));
  const directory = (name: string, drills: readonly string[]): string => {
    for (const one of drills) cpSync("resources/drills/first-key", join(base, name, one), { recursive: true });
    return join(base, name);
  };
  const [builtIn, added] = [directory("built-in", ["a", "c", "e"]), directory("class", ["b", "d"])];
  const [plain, withClass] = [new DrillLibrary(builtIn), new DrillLibrary(builtIn, () => [added])];
  const settings: ExamSettings = { tasks: 2, level: 5, topic: "", seed: 11 };

  it("gives the same tasks with and without the drills of a class", () => {
    const { code, tasks } = createExam(plain, settings);
    expect(createExam(withClass, parseExamCode(code)!)).toMatchObject({ code, tasks });
    expect(createExam(withClass, settings)).toMatchObject({ code, tasks });
  });

  it.each([
    ["0.3.0", "00097-KEK7X", ["ha-from-empty", "apiserver-down", "rolling-downgrade", "lost-quorum"]],
    ["0.4.0", "0005G-RAK4P", ["restore-one-member", "power-loss", "ha-with-tls", "stale-caches"]],
  ])("of release %s gives the same tasks, although drills were added", (_, code, names) => {
    const { tasks } = createExam(new DrillLibrary("resources/drills"), parseExamCode(code)!);
    expect(tasks.map(({ name }) => name)).toEqual(names);
  });

  const bundled = new DrillLibrary("resources/drills");
  const tasksOf = (given: ExamSettings): string =>
    createExam(bundled, given)
      .tasks.map(({ name, seed }) => `${name} ${seed}`)
      .join(", ");

  // Release 0.5.0 made these codes and tasks.
  it.each([
    ["00010-79A15", "read-the-registry 153953, nospace 652479, broken-load-balancer 623298"],
    ["QTY1K-54J9M", "learner 183772, stretched-cluster 60902, webhook-lockout 418180"],
    ["0011J-5SYJ3", "apiserver-down 964205, split-brain 503452, who-deleted-it 267923"],
    ["F38VK-4RNJEQ", "renew-control-planes 343022, user-certificate 839824, bad-apply 626705"],
  ])("%s of release 0.5.0 keeps its tasks and their seeds, and so does its seed alone", (code, tasks) => {
    const given = parseExamCode(code)!;
    expect([given.fingerprint, undefined, 0].map((fingerprint) => tasksOf({ ...given, fingerprint }))).toEqual([
      tasks,
      tasks,
      tasks,
    ]);
  });

  it.each([
    ["YZTA0-VMJY2", "cluster-id-mismatch 913450, member-does-not-start 349173, external-etcd 985002"],
    ["Z0D8A-5TJQ5", "power-loss 839964, kubeadm-ha 47522, grow-control-plane 378126"],
  ])("%s of release 0.6.0 keeps its tasks and their seeds, and so does its seed alone", (code, tasks) => {
    for (const fingerprint of [parseExamCode(code)!.fingerprint, undefined])
      expect(tasksOf({ ...parseExamCode(code)!, fingerprint })).toBe(tasks);
  });

  it("of release 0.5.0 keeps its tasks even if its seed now draws from all drills", () => {
    expect(tasksOf(parseExamCode("YZTEF-W6JX4")!)).toBe(
      "stuck-namespace 988931, restore-three-members 293120, who-deleted-it 140698",
    );
  });

  it("of an exam without a chosen seed has ten characters, and can include the newest drills", () => {
    const exams = [1, 39_999, 999_999].map((random) =>
      createExam(bundled, { tasks: 20, level: 5, topic: "troubleshooting", seed: examSeedOf(random) }),
    );
    for (const { code, tasks } of exams) {
      expect(code).toMatch(/^\w{5}-\w{5}$/);
      expect(createExam(bundled, parseExamCode(code)!).tasks).toEqual(tasks);
    }
    expect(exams.flatMap(({ tasks }) => tasks.map(({ name }) => name))).toContain("workload-fills-etcd");
  });

  it("draws a teacher's drill that has the name of a new built-in drill", () => {
    const own = new DrillLibrary(directory("same-name", ["cluster-id-mismatch"]));
    expect(createExam(own, settings).tasks).toMatchObject([{ name: "cluster-id-mismatch" }]);
  });

  it("that was drawn from a class's drills works with that class, and is refused without it", () => {
    const { code, tasks } = createExam(new DrillLibrary(added), settings);
    expect(createExam(withClass, parseExamCode(code)!)).toMatchObject({ code, tasks });
    const withTwo = new DrillLibrary(builtIn, () => [added, directory("other-class", ["f", "g", "h"])]);
    expect(createExam(withTwo, parseExamCode(code)!)).toMatchObject({ code, tasks });
    expect(() => createExam(plain, parseExamCode(code)!)).toThrow("this exam code was created with different drills");
  });
});

it("the times of the tasks in an exam's report add up to the time used", () => {
  const exam = two();
  const [first = "", second = ""] = exam.tasks.map(({ name }) => name);
  exam.begin(first, 0);
  exam.begin(second, 2000);
  exam.pause(7000);
  exam.begin(first, 30_000);
  exam.pause(31_000);
  for (const name of [first, second]) exam.grade(name, report);
  const library = { read: () => readDrill(files(), 1).drill!, needs: () => needsOf(files()) };
  expect(examDocument(examReportOf(exam, library), "markdown")).toMatch(
    / 8\.0 s of 20 min used[^]*Time \| 3\.0 s[^]*Time \| 5\.0 s/,
  );
  expect(JSON.parse(examDocument(examReportOf(exam, library), "json"))).toMatchObject({
    tasks: [{ usedMs: 3000 }, { usedMs: 5000 }],
  });
});
