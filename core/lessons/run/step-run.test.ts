/** Plays single steps in a lab that is never started. The tests write the learner's commands into its transcript. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { nodeClock } from "../../base/platform/node/clock.ts";
import type { LessonStepView } from "../../contract/lessons/state.ts";
import { fakeMembers } from "../../lab/testing/fake-members.ts";
import { withInstalledPrograms } from "../../userland/programs.ts";
import { readLesson } from "../format/read-lesson.ts";
import { LessonLab } from "./lesson-lab.ts";
import { StepRun } from "./step-run.ts";

const COMMAND = "etcdctl put hello world";
const FRONT_MATTER = "---\nversion: 2\ntitle: T\nquestion: Q\nminutes: 1\nneeds: { members: 2 }\n---\n";

type Typed = readonly [host: string, line: string];

/** Begins a step that asks for COMMAND on m1. */
async function begin(until: string): Promise<{ step: StepRun; lab: LessonLab; finished: Promise<void> }> {
  const text = `${FRONT_MATTER}## Write\n\`\`\`yaml step\nhost: m1\nrun: ${COMMAND}\nuntil: ${until}\n\`\`\`\n`;
  const { lesson, problems } = readLesson({ name: "write", texts: new Map([["lesson.md", text]]) });
  expect(problems).toEqual([]);
  const directory = mkdtempSync(join(tmpdir(), "quorum-step-run-"));
  const lab = await LessonLab.create(lesson!, {
    directory,
    version: "0",
    clock: nodeClock,
    spawnMember: fakeMembers().spawn,
    etcdProgram: "etcd",
    programs: withInstalledPrograms(),
  });
  onTestFinished(async () => {
    lab.interrupt();
    await lab.close("discard");
    rmSync(directory, { recursive: true, force: true });
  });

  const step = new StepRun(lesson!.steps[0]!, lab, () => undefined);
  const finished = step.run(() => Promise.resolve());
  await expect.poll(() => step.view.phase).toBe("act");
  // A step that is never completed ends with its lab.
  finished.catch(() => undefined);
  return { step, lab, finished };
}

/** Completes that step. Every typed command succeeds and prints OK. */
async function complete(until: string, typed: readonly Typed[]): Promise<LessonStepView> {
  const { step, lab, finished } = await begin(until);
  for (const [host, line] of typed) {
    lab.transcript.begin(host, line).ended(0);
    lab.transcript.addOutput(host, "OK\n");
  }
  step.leave();
  await finished;
  return step.view;
}

test("a completed step shows the command that it accepted, and that command's terminal", async () => {
  const view = await complete("{ ran: etcdctl put hello }", [
    ["m2", "etcdctl put hello everyone"],
    ["m1", "ls"],
  ]);
  expect(view).toMatchObject({ phase: "done", ran: ["etcdctl put hello everyone"], display: { terminal: "m2" } });
});

test("a step that checks only the result shows the last attempt at its command, with the typing mistake", async () => {
  const view = await complete("{ output: OK }", [
    ["m2", COMMAND],
    ["m1", "etcdctl put hello wrold"],
    ["m2", "ls"],
  ]);
  expect(view).toMatchObject({ phase: "done", ran: ["etcdctl put hello wrold"], display: { terminal: "m1" } });
});

test.each([
  ["a mistyped command that fails needs only another try", "etcdctl put helo world", 1, true],
  ["the step's own command that fails may need a reset", COMMAND, 1, false],
  ["a mistyped command that succeeds may have changed the lab", "etcdctl put helo world", 0, false],
])("%s", { timeout: 60_000 }, async (_, line, status, mistyped) => {
  const { step, lab } = await begin("{ ran: { command: etcdctl put, prints: ^OK } }");
  lab.transcript.begin("m1", line).ended(status);
  await expect.poll(() => step.view.difference, { timeout: 50_000 }).not.toBe("");
  expect(step.view.mistyped).toBe(mistyped);
});

test("a mistyped command that hangs is reported with the way out", { timeout: 60_000 }, async () => {
  const { step, lab } = await begin("{ output: OK }");
  const command = lab.transcript.begin("m1", "etcdctl put hello");
  await expect.poll(() => step.view.difference, { timeout: 50_000 }).toContain("is still running");
  expect(step.view).toMatchObject({ mistyped: true, hangs: true });
  expect(step.view.difference).toContain("Press Ctrl-C in the terminal of m1");
  command.ended(130);
  await expect.poll(() => step.view.hangs, { timeout: 50_000 }).toBe(false);
});

test("an open quote is noticed, although no command has begun", async () => {
  const { step, lab } = await begin("{ output: OK }");
  await lab.type("m1", "etcdctl put 'hello world\r");
  await expect.poll(() => step.view.pending, { timeout: 20_000 }).toContain("The shell waits for more input");
});

test("neither the step's own command nor an unrelated command counts as a mistake while it runs", async () => {
  const { step, lab } = await begin("[{ output: first }, { output: OK, else: Not yet. }]");
  lab.transcript.begin("m2", "journalctl -f");
  lab.transcript.begin("m1", COMMAND);
  lab.transcript.addOutput("m1", "first\n");
  await expect.poll(() => step.view.pending, { timeout: 20_000 }).toBe("Not yet.");
});
