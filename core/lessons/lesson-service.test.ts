/** Runs lessons on real members, through the lab manager as a window does. */
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import type { Clock } from "../base/platform/clock.ts";
import { nodeClock } from "../base/platform/node/clock.ts";
import type { WindowBackend } from "../contract/backend.ts";
import { checkArgs } from "../contract/check.ts";
import type { LessonView } from "../contract/lessons/state.ts";
import { type CommandName, type Args, type Reply, isServedBy } from "../contract/commands.ts";
import { readProgress } from "../drills/progress.ts";
import { createLab, LabCatalog, LabManager, spawnNodeMember, type TrainingBackendFactory } from "../lab/index.ts";
import { DIST } from "../lab/testing/test-library.ts";
import { withInstalledPrograms } from "../userland/programs.ts";
import { exampleLesson } from "./example.ts";
import { LessonService } from "./lesson-service.ts";
import { LessonLibrary } from "./library.ts";

const PATIENCE = { timeout: 120_000 };
const base = mkdtempSync(join(tmpdir(), "quorum-lesson-service-"));
const record = { file: join(base, "record.json"), learner: "Ada" };
let manager: LabManager;
let window: WindowBackend;
/** Lets a test reach a deadline without waiting for it. */
let skippedMs = 0;
const clock: Clock = {
  now: () => nodeClock.now(),
  monotonic: () => nodeClock.monotonic() + skippedMs,
  after: (delayMs, fire) => nodeClock.after(delayMs, fire),
};

function write(name: string, files: ReadonlyMap<string, string>): void {
  mkdirSync(join(base, "lessons", name), { recursive: true });
  for (const [file, text] of files) writeFileSync(join(base, "lessons", name, file), text);
}

function writeOneStep(name: string, settings: string, text = ""): void {
  const front = `---\ntitle: ${name}\nquestion: Q\nminutes: 1\nneeds: { members: 1 }\n---\n`;
  write(name, new Map([["lesson.md", `${front}## One\n\`\`\`yaml step\n${settings}\n\`\`\`\n${text}`]]));
}

const call = <K extends CommandName>(name: K, args: Args<K>): Promise<Reply<K>> =>
  window.execute(name, checkArgs(name, args)) as Promise<Reply<K>>;
const view = async (id: string): Promise<LessonView | null> => (await call("lessons.now", { id, after: -1 })).lesson;
const reach = (id: string, page: number, expected: object): Promise<void> =>
  expect.poll(async () => (await view(id))?.pages[page], PATIENCE).toMatchObject(expected);
const shown = (): string => window.snapshot().state.lab.name;
const library = (): string[] => readdirSync(join(base, "labs"));

async function start(name: string): Promise<string> {
  const { id } = await call("lessons.start", { name });
  await call("labs.open", { id, left: "stops" });
  return id;
}

beforeEach(async () => {
  mkdirSync(base, { recursive: true });
  const lab = {
    ...{ version: "0", clock, spawnMember: spawnNodeMember },
    ...{ etcdProgram: join(DIST, "bin", "etcd"), programs: withInstalledPrograms() },
  };
  const drills: TrainingBackendFactory = (labs) => {
    const service = new LessonService({ library: new LessonLibrary(join(base, "lessons")), record, lab }, labs);
    return Promise.resolve({
      execute: (name, args) =>
        isServedBy(name, "lessons") ? service.execute(name, args) : Promise.reject(new Error(name)),
      labOf: (id) => service.labOf(id),
      close: () => service.close(),
    });
  };
  const catalog = new LabCatalog({ directory: join(base, "labs"), saved: base, version: "0", now: Date.now });
  manager = await LabManager.begin(
    {
      catalog,
      drills,
      dist: DIST,
      open: (directory, id) => createLab({ ...lab, directory, id, name: "own", members: 1 }),
    },
    join(base, "own"),
  );
  window = manager.forWindow();
});

afterEach(async () => {
  await manager.close();
  rmSync(base, { recursive: true, force: true });
}, PATIENCE.timeout);

test("the example cannot be advanced without a prediction, and its first answer is recorded", PATIENCE, async () => {
  write("example", exampleLesson("example"));
  const id = await start("example");
  await reach(id, 0, { phase: "act" });
  await call("lessons.act", { id, page: 0 });
  await reach(id, 0, { phase: "done" });
  for (const page of [0, 0, 1]) await call("lessons.next", { id, page });
  await reach(id, 1, { phase: "predict", why: "" });
  await call("lessons.next", { id, page: 1 });
  expect((await view(id))?.pages).toHaveLength(2);

  for (const choice of [7, 0, 1]) await call("lessons.answer", { id, page: 1, choice });
  await reach(id, 1, {
    phase: "act",
    pending: 'Right now, color is "blue"; it should be "green".',
    prediction: { answers: [0] },
  });
  await call("keys.put", { key: btoa("color"), value: btoa("green") });
  await reach(id, 1, { phase: "done", display: { view: "log" } });
  await call("lessons.next", { id, page: 1 });
  for (const choice of [0, 1]) await call("lessons.answer", { id, page: 2, choice });
  expect(readProgress(record.file, "").lessons).toMatchObject([{ lesson: "example", questions: [{ correct: false }] }]);
  expect((await call("lessons.list", {})).lessons).toMatchObject([{ name: "example", completed: true }]);

  await call("labs.open", { id: "~1", left: "runs" });
  expect([await view(id), library()]).toEqual([null, []]);
  await expect(call("labs.open", { id, left: "runs" })).rejects.toThrow("this lesson is over");
});

test("a hidden script that fails is reported, and the next lesson replaces this one", PATIENCE, async () => {
  writeOneStep("broken", "before: cat /missing; echo unreachable");
  const id = await start("broken");
  await expect
    .poll(async () => (await view(id))?.problem, PATIENCE)
    .toBe("before exited with code 1\ncat: /missing: No such file or directory");
  const next = await call("lessons.start", { name: "broken" });
  await call("lessons.leave", { id });
  expect([shown(), (await view(next.id))?.name, library().length]).toEqual(["own", "broken", 1]);
  await call("lessons.leave", next);
  expect(library()).toEqual([]);
});

test("a start shows its stage, and says what it saw if it hangs", PATIENCE, async () => {
  writeOneStep("hangs", "");
  write("hangs", new Map([["before.sh", "systemctl disable etcd"]]));
  const id = await start("hangs");
  await expect
    .poll(() => view(id), PATIENCE)
    .toMatchObject({ setup: { stages: ["before", "members"] }, pages: [], problem: "" });
  skippedMs += 3_600_000;
  await expect.poll(async () => (await view(id))?.problem).toBe("etcd on m1 did not become ready\nm1: stopped");
  await call("lessons.leave", { id });
});

test("a start fails at once, with etcd's reason, if a member does", PATIENCE, async () => {
  writeOneStep("fails", "");
  write("fails", new Map([["before.sh", "echo 'max-learners: many' >>/etc/etcd/etcd.conf.yml"]]));
  const id = await start("fails");
  await expect
    .poll(async () => (await view(id))?.problem, PATIENCE)
    .toMatch(/^etcd on m1 failed to start\nm1: failed: .*max-learners/);
  await call("lessons.leave", { id });
});

test("a lab that is kept opens from the library, with its data", PATIENCE, async () => {
  writeOneStep("kept", "before: etcdctl put a b\nremember: { a: { run: etcdctl get a --print-value-only } }", "{{a}}");
  const id = await start("kept");
  await reach(id, 0, { phase: "done", text: "b" });
  const kept = await call("lessons.keep", { id });
  await call("labs.open", { ...kept, left: "runs" });
  expect([shown(), library()]).toEqual(["kept", ["kept"]]);
  await expect
    .poll(() => call("keys.get", { key: btoa("a"), revision: 0 }), PATIENCE)
    .toMatchObject({ found: { value: btoa("b") } });
});

test("a path is not the name of a lesson", async () => {
  writeOneStep("present", "");
  await expect(call("lessons.start", { name: join(base, "lessons/present") })).rejects.toThrow("there is no lesson");
});

test("the next lesson's Kubernetes lab is prepared after the last step, and is then used", PATIENCE, async () => {
  const lesson = (order: number, needs: string): Map<string, string> => {
    const front = `title: T\nquestion: Q\nminutes: 1\norder: ${order}\nneeds: { members: 1${needs} }`;
    return new Map([["lesson.md", `---\n${front}\n---\n## One\nText.\n`]]);
  };
  write("earlier", lesson(1, ""));
  write("later", lesson(2, ", kubernetes: true"));
  const id = await start("earlier");
  await reach(id, 0, { phase: "done" });
  const before = library();
  const added = (): string[] => library().filter((name) => !before.includes(name));
  await call("lessons.next", { id, page: 0 });
  await expect.poll(added, PATIENCE).toHaveLength(1);
  const prepared = added();
  await reach(await start("later"), 0, { phase: "done" });
  expect(added()).toEqual(prepared);
});

test("a lesson of a class or of --lessons is not built in, even under a built-in name", () => {
  const [given, builtIn, added] = [join(base, "given"), join(base, "built-in"), join(base, "class")];
  for (const path of ["given/a", "built-in/a", "built-in/b", "class/c"])
    mkdirSync(join(base, path), { recursive: true });
  const lessons = new LessonLibrary(given, () => [builtIn, added], builtIn);
  expect(["a", "b", "c"].filter((name) => lessons.isBuiltIn(name))).toEqual(["b"]);
});
