/** Turns the entries of a learner's record into the list of results. Pure. */
import { createHash } from "node:crypto";
import type { ResultSummary } from "../../contract/drills/results.ts";
import type { Attempt, ExamResult, Progress } from "../progress.ts";

/** The ID is derived from the entry, so the entries of earlier releases have an ID too. */
export function idOf(entry: Pick<Attempt, "at" | "drill" | "seed"> | Pick<ExamResult, "at" | "code">): string {
  const identity = "drill" in entry ? [entry.at, entry.drill, entry.seed] : [entry.at, entry.code];
  return createHash("sha256").update(JSON.stringify(identity)).digest("hex").slice(0, 10);
}

/** Newest first. @param titles of the installed drills, by name */
export function summariesOf({ attempts, exams = [] }: Progress, titles: ReadonlyMap<string, string>): ResultSummary[] {
  const titled = (drill: string): { drill: string; title: string } => ({ drill, title: titles.get(drill) ?? drill });
  const common = (entry: Attempt | ExamResult): Pick<ResultSummary, "id" | "at" | "passed" | "points"> => ({
    id: idOf(entry),
    at: entry.at,
    passed: entry.passed,
    points: entry.points,
  });
  return [
    ...exams.map((exam): ResultSummary => ({
      kind: "exam",
      ...common(exam),
      code: exam.code,
      interrupted: exam.interrupted === true,
      tasks: exam.tasks.map(({ drill, points }) => ({ ...titled(drill), points })),
    })),
    ...attempts.map((attempt): ResultSummary => ({
      kind: "attempt",
      ...common(attempt),
      ...titled(attempt.drill),
      seed: attempt.seed,
      seconds: attempt.seconds,
      hints: attempt.hints,
      dangers: attempt.dangers,
      lost: attempt.lost < 0 ? null : attempt.lost,
      outageMs: attempt.outageMs < 0 ? null : attempt.outageMs,
      failed: (attempt.failed ?? []).map(({ name }) => name),
    })),
  ]
    .reverse()
    .sort((a, b) => b.at - a.at);
}
