/** Computes who passed what, and which checks and questions most learners failed. */
import { plainLine } from "../base/text/plain-line.ts";
import type { CommonFailure, Overview, OverviewCell, ResultKind } from "../contract/classroom/state.ts";
import { byRank } from "../contract/drills/results.ts";
import type { LessonResult, Progress } from "../drills/progress.ts";
import type { Learner } from "./roster.ts";

/** The order of the columns. Other names follow the known ones. */
export interface KnownMaterial {
  readonly drill: readonly string[];
  readonly lesson?: readonly string[];
  readonly exam?: readonly string[];
  /** Each known name has a column, even if nobody has a result for it. */
  readonly isComplete?: boolean;
}

/** One attempt at a drill, a lesson or an exam. */
interface Try {
  readonly passed: boolean;
  readonly points: number;
  readonly seconds?: number;
  /** undefined if the record does not say what failed */
  readonly failed: readonly { readonly id: string; readonly text: string }[] | undefined;
}

/** All of a learner's attempts at one drill, lesson or exam. */
export interface Outcome extends OverviewCell {
  readonly tries: readonly Try[];
  /** The one try that `passed` and `score` describe. */
  readonly reported: Try;
}

const KINDS = ["lesson", "drill", "exam"] as const;

/** By name, or for exams by code. */
export function outcomesOf({ attempts, lessons = [], exams = [] }: Progress, kind: ResultKind): Map<string, Outcome> {
  switch (kind) {
    case "drill":
      return grouped(attempts, "drill", (all) =>
        scored(all.map((one) => ({ ...one, failed: one.failed?.map(({ id, name }) => ({ id, text: name })) }))),
      );
    case "exam":
      return grouped(exams, "code", (all) =>
        scored(
          all.map((one) => ({
            ...one,
            failed: [
              ...(one.interrupted === true ? ["the exam was interrupted"] : []),
              ...one.tasks.filter(({ points }) => points < 100).map(({ drill }) => drill),
            ].map((text) => ({ id: text, text })),
          })),
        ),
      );
    case "lesson":
      return grouped(lessons, "lesson", lessonOutcome);
  }
}

function grouped<Key extends string, T extends Readonly<Record<Key, string>>>(
  entries: readonly T[],
  key: Key,
  outcome: (all: readonly T[]) => Outcome,
): Map<string, Outcome> {
  return new Map([...groupsOf(entries, key)].map(([name, all]) => [name, outcome(all)]));
}

export function groupsOf<Key extends string, T extends Readonly<Record<Key, string>>>(
  entries: readonly T[],
  key: Key,
): Map<string, T[]> {
  const groups = new Map<string, T[]>(entries.map((one) => [one[key], []]));
  for (const one of entries) groups.get(one[key])!.push(one);
  return groups;
}

function scored(tries: readonly Try[]): Outcome {
  const reported = tries.toSorted(byRank)[0]!;
  return { tries, reported, passed: reported.passed, score: String(reported.points) };
}

/** The score is that of the first completion, because a lesson shows the answers. */
function lessonOutcome(all: readonly LessonResult[]): Outcome {
  const tries = all.map(({ questions }): Try => {
    const failed = questions.filter(({ correct }) => !correct);
    return { passed: true, points: questions.length - failed.length, failed };
  });
  const asked = all[0]!.questions.length;
  return { tries, reported: tries[0]!, passed: true, score: asked === 0 ? "done" : `${tries[0]!.points} of ${asked}` };
}

export function summarize(learners: readonly Learner[], known: KnownMaterial): Overview {
  const columns = KINDS.flatMap((kind) => {
    const byLearner = learners.map(({ record }) => outcomesOf(record, kind));
    const tried = new Set(byLearner.flatMap((outcomes) => [...outcomes.keys()]));
    const names = new Set([
      ...(known[kind] ?? []).filter((name) => known.isComplete === true || tried.has(name)),
      ...[...tried].sort(),
    ]);
    return [...names].map((name) => ({ kind, name: plainLine(name), outcomes: byLearner.map((one) => one.get(name)) }));
  });
  return {
    columns: columns.map(({ kind, name, outcomes }) => ({
      kind,
      name,
      passed: outcomes.filter((one) => one?.passed === true).length,
    })),
    rows: learners.map(({ label }, at) => ({
      learner: label,
      cells: columns.map(({ outcomes }) => {
        const outcome = outcomes[at];
        return outcome === undefined ? null : { passed: outcome.passed, score: outcome.score };
      }),
    })),
    failures: columns
      .flatMap(({ kind, name, outcomes }) => (kind === "exam" ? [] : failuresOf(kind, name, outcomes)))
      .sort((a, b) => b.failed - a.failed || b.stillFailed - a.stillFailed || a.attempted - b.attempted),
    notes: learners
      .filter(({ formerNames }) => formerNames.length > 0)
      .map(({ label, formerNames }) => `The results of ${label} were also handed in as ${formerNames.join(", ")}.`),
  };
}

/** Counts learners, not attempts. A check's text can depend on the seed, so checks are matched by their IDs. */
function failuresOf(
  kind: CommonFailure["kind"],
  name: string,
  outcomes: readonly (Outcome | undefined)[],
): CommonFailure[] {
  const histories = outcomes
    .map((outcome) => outcome?.tries.flatMap(({ failed }) => (failed === undefined ? [] : [failed])) ?? [])
    .filter((history) => history.length > 0);
  const counts = new Map<string, { readonly text: string; failed: number; stillFailed: number }>();
  for (const history of histories) {
    const last = new Set(history.at(-1)!.map(({ id }) => id));
    for (const [id, text] of new Map(history.flat().map((one) => [one.id, one.text]))) {
      const count = counts.get(id) ?? { text: plainLine(text), failed: 0, stillFailed: 0 };
      count.failed++;
      if (last.has(id)) count.stillFailed++;
      counts.set(id, count);
    }
  }
  return [...counts.values()].map((count) => ({ kind, name, ...count, attempted: histories.length }));
}
