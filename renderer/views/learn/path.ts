/** Combines a track with the installed lessons and drills and the learner's results. Pure. */
import type { DrillSummary } from "../../../core/contract/drills/state.ts";
import type { LessonSummary } from "../../../core/contract/lessons/state.ts";
import { placeLabel } from "../../text/lesson-names.ts";
import { type StepName, type Track, TRACKS } from "./tracks.ts";

export interface Step extends StepName {
  /** A lesson's number; 0 for a drill, and for a lesson without one. */
  readonly number: number;
  readonly title: string;
  /** The question that a lesson answers; "" for a drill. */
  readonly question: string;
  readonly minutes: number;
  readonly done: boolean;
  /** Where an unfinished lesson resumes, in words; otherwise "". */
  readonly place: string;
  /** The points of a drill's best attempt; null without one. */
  readonly points: number | null;
  /** Why it cannot be loaded; otherwise "". */
  readonly problem: string;
}

export interface Progress {
  readonly done: number;
  /** Steps that cannot be loaded do not count, because no one can complete them. */
  readonly total: number;
  readonly minutesLeft: number;
}

export interface Path {
  readonly topics: readonly { readonly title: string; readonly steps: readonly Step[] }[];
  readonly progress: Progress;
  /** What is in no track, and so is not built in. */
  readonly added: readonly Step[];
  /** The lessons of the other tracks. */
  readonly otherLessons: readonly Step[];
  /** The first open step of the track or, after those, of the added ones. Drills that the learner skipped come last. */
  readonly next: Step | undefined;
}

export const keyOf = ({ kind, name }: StepName): string => `${kind}-${name}`;
const keysOf = (track: Track): string[] => track.topics.flatMap(({ steps }) => steps.map(keyOf));
const BUILT_IN: ReadonlySet<string> = new Set(Object.values(TRACKS).flatMap(keysOf));
const isOpen = ({ done, problem }: Step): boolean => !done && problem === "";

export function lessonStep(lesson: LessonSummary): Step {
  const { name, number, title, question, minutes, completed: done, problem } = lesson;
  return {
    kind: "lesson",
    name,
    number,
    title,
    question,
    minutes,
    done,
    place: placeLabel(lesson),
    points: null,
    problem,
  };
}

export function stepsOf(lessons: readonly LessonSummary[], drills: readonly DrillSummary[]): Step[] {
  return [
    ...lessons.map(lessonStep),
    ...drills.map(({ name, title, minutes, best, problem }): Step => {
      const result = { done: best?.passed === true, points: best?.points ?? null };
      return { kind: "drill", name, number: 0, title, question: "", place: "", minutes, ...result, problem };
    }),
  ];
}

export function progressOf(steps: readonly Step[]): Progress {
  const total = steps.filter(({ problem }) => problem === "").length;
  const open = steps.filter(isOpen);
  return { done: total - open.length, total, minutesLeft: open.reduce((sum, { minutes }) => sum + minutes, 0) };
}

/** The step is a drill, and the learner went on with the lesson after it. */
function wasSkipped(steps: readonly Step[], at: number): boolean {
  const following = steps.slice(at).find(({ kind }) => kind === "lesson");
  return steps[at]?.kind === "drill" && following !== undefined && (following.done || following.place !== "");
}

/** Steps that are not installed are skipped, and so are topics without any. */
export function pathOf(track: Track, installed: readonly Step[]): Path {
  const byKey = new Map(installed.map((step) => [keyOf(step), step]));
  const topics = track.topics
    .map(({ title, steps }) => ({ title, steps: steps.flatMap((step) => byKey.get(keyOf(step)) ?? []) }))
    .filter(({ steps }) => steps.length > 0);
  const own = topics.flatMap(({ steps }) => steps);
  const added = installed.filter((step) => !BUILT_IN.has(keyOf(step)));
  return {
    topics,
    progress: progressOf(own),
    added,
    otherLessons: installed.filter((step) => step.kind === "lesson" && !own.includes(step) && !added.includes(step)),
    next: [...own.filter((_, at) => !wasSkipped(own, at)), ...added, ...own].find(isOpen),
  };
}
