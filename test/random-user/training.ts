/** How the user begins a drill, an exam or a lesson, and makes progress in it. */
import { readFileSync } from "node:fs";
import type { Random } from "../../core/base/platform/random.ts";
import type { Reply } from "../../core/contract/commands.ts";
import type { LessonView } from "../../core/contract/lessons/state.ts";
import { waitUntil } from "../deadline.ts";
import { pick } from "./arguments.ts";
import { typed } from "./terminal.ts";
import type { User } from "./user.ts";

const PATIENCE = { timeoutMs: 240_000, intervalMs: 100 };
/** It hides its cause, and its grading is slow. */
export const CONCEALED_DRILL = "cluster-id-mismatch";
/** These drills and lessons start quickly. */
export const DRILLS = ["first-key", "first-key", "back-up-by-hand"];
export const LESSONS = ["revisions", "majority", "elections", "partition"];

/** Waits until no drill is being set up or graded, and shows the lab of an open drill, as the UI does. */
export async function settledDrill(user: User): Promise<Reply<"drill.now">> {
  const now = await waitUntil(
    async () => {
      const reply = await user.window.call("drill.now", { after: -1 });
      const isGrading = reply.exam?.tasks.some(({ state }) => state === "grading") === true;
      return !isGrading && reply.drill?.phase !== "set-up" && reply.drill?.phase !== "ending" && reply;
    },
    () => "a drill's setup or grading does not end",
    PATIENCE,
  );
  user.replies.set("drill.now", now);
  const { drill } = now;
  if (drill?.phase === "open" && user.state.lab.id !== drill.id)
    await user.send("labs.open", { id: drill.id, left: "runs" });
  return now;
}

export async function ensureDrill(user: User, random: Random): Promise<void> {
  const { drill, exam } = await settledDrill(user);
  if (drill?.phase === "open" || exam !== null) return;
  await user.send(drill === null ? "drill.start" : "drill.again", { name: pick(random, DRILLS), seed: 7 });
  await settledDrill(user);
}

export async function ensureExamTask(user: User, random: Random): Promise<void> {
  const { drill, exam: shown } = await settledDrill(user);
  let exam = shown;
  if (drill?.phase === "open" && exam !== null) return;
  if (drill !== null) await user.send("drill.leave", {});
  if (exam?.result === undefined || exam.result !== null) {
    if (exam !== null) await user.send("drill.exam.close", {});
    await user.send("drill.exam", { tasks: 2, level: 1, topic: "", seed: 1 + random.below(3) });
    ({ exam } = await settledDrill(user));
  }
  const task = exam?.tasks.find(({ done }) => !done);
  if (task !== undefined) await user.send("drill.start", { name: task.name, seed: 0 });
  await settledDrill(user);
}

/** Types the beginning of the drill's solution, or all of it. The task's text has the values that the solution needs. */
async function workOnDrill(user: User, random: Random): Promise<void> {
  const { drill } = await settledDrill(user);
  if (drill?.name !== "first-key" || drill.phase !== "open") return;
  const [key, value, , , gone] = [...drill.task.matchAll(/`([^`]+)`/g)].map(([, word]) => word);
  const revision = "$(etcdctl get /notes/today -w fields | awk '/CreateRevision/ { print $3 }')";
  const lines = [
    `etcdctl put ${key} ${value}`,
    `etcdctl get /notes/today --rev=${revision} --print-value-only > /root/answer.txt`,
    `etcdctl del ${gone}`,
  ].slice(0, 2 + random.below(2));
  user.log.push(...lines.map((line) => `  $ ${line}`));
  await typed(user.window, drill.host, lines.join("\n"));
}

async function shownLesson(user: User): Promise<LessonView | undefined> {
  const id = user.state.lab.id ?? "";
  return (await user.window.attempt("lessons.now", { id, after: -1 }))?.lesson ?? undefined;
}

export async function showLesson(user: User, id: string): Promise<void> {
  await user.send("labs.open", { id, left: "runs" });
  await waitUntil(
    async () => {
      const lesson = await shownLesson(user);
      return lesson === undefined || lesson.pages.length > 0 || lesson.problem !== "";
    },
    () => "a lesson's setup does not end",
    PATIENCE,
  );
}

export async function ensureLesson(user: User, random: Random): Promise<void> {
  if ((await shownLesson(user)) !== undefined) return;
  const started = await user.send("lessons.start", { name: pick(random, LESSONS), resume: random.below(2) === 0 });
  if (started !== undefined) await showLesson(user, started.id);
}

async function workOnLesson(user: User, { id, pages }: LessonView, random: Random): Promise<void> {
  const place = { id, page: pages.length - 1 };
  const page = pages.at(-1);
  if (page === undefined || page.kind === "end") return;
  if (page.kind === "question" || page.phase === "predict")
    await user.send("lessons.answer", { ...place, choice: random.below(2) });
  if (page.kind === "step" && page.phase !== "done") {
    if (page.command !== "") await typed(user.window, page.host, page.command, 20_000);
    else await user.send("lessons.act", place);
  }
  await user.send("lessons.next", place);
}

export async function work(user: User, random: Random): Promise<void> {
  const lesson = await shownLesson(user);
  await (lesson === undefined ? workOnDrill(user, random) : workOnLesson(user, lesson, random));
}

/** Waits for the end of an unattended rehearsal. */
export async function rehearsed(user: User): Promise<void> {
  const id = await ensureBackup(user);
  const hasEnded = async (): Promise<boolean> => !(await user.window.call("rehearsal.now", { id })).running;
  await waitUntil(hasEnded, () => "a rehearsal does not end", PATIENCE);
}

const BACKUP = "test/backup/fixtures/encrypted.db.gz";

/** Opens the same backup again if it is not open, as a returning user does. @returns its ID */
export async function ensureBackup(user: User): Promise<string> {
  const listed = async (): Promise<Reply<"backups.list">["backups"][number] | undefined> => {
    const reply = await user.window.call("backups.list", {});
    user.replies.set("backups.list", { backups: reply.backups });
    return reply.backups.find(({ name, state }) => name === "backup.db.gz" && state !== "failed");
  };
  if ((await listed()) === undefined) {
    const { origin, hash } = user.app.url;
    const response = await fetch(`${origin}/backups?name=backup.db.gz&modified=1`, {
      method: "POST",
      headers: { Authorization: `Bearer ${hash.slice(1)}`, Origin: origin },
      body: readFileSync(BACKUP),
    });
    if (!response.ok) throw new Error(`the upload of the backup failed: ${await response.text()}`);
  }
  const isReady = async (): Promise<string | false> => {
    const backup = await listed();
    return backup?.state === "ready" && backup.id;
  };
  return waitUntil(isReady, () => "the backup does not open", PATIENCE);
}
