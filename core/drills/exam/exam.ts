/**
 * An exam: several drills under one time limit, in any order, and scored at the end. A task can be left and resumed
 * until it is submitted. Pure: the caller passes in the times.
 */
import { examCode } from "../../contract/drills/exam-code.ts";
import type { ExamSettings, ExamTaskView, ExamView } from "../../contract/drills/exam.ts";
import type { Drill } from "../format/drill.ts";
import type { ExamResult } from "../progress.ts";
import type { Report } from "../run/report.ts";

/** As in the CKA. */
const PASS_MARK = 66;

export type ExamTask = Pick<Drill, "name" | "title" | "level" | "minutes" | "seed">;
export type Candidate = Pick<Drill, "name" | "title" | "level" | "minutes" | "topic" | "chaos" | "kubernetes">;
type Mark = NonNullable<ExamTaskView["mark"]>;

const NOT_STARTED: Mark = { points: 0, missed: ["not started"] };

export class Exam {
  readonly code: string;
  readonly minutes: number;
  private readonly states = new Map<string, ExamTaskView["state"]>();
  private readonly marks = new Map<string, Mark>();
  private readonly reports = new Map<string, Report>();
  private readonly flags = new Set<string>();
  private readonly usedMs = new Map<string, number>();
  /** The task that was opened last. */
  private current = "";
  /** When the clock was started; undefined while it is paused. */
  private runsSince: number | undefined;
  private leftMs: number;
  private submitted = false;

  constructor(
    readonly tasks: readonly ExamTask[],
    readonly settings: ExamSettings,
  ) {
    this.code = examCode(settings);
    this.minutes = tasks.reduce((sum, { minutes }) => sum + minutes, 0);
    this.leftMs = this.minutes * 60_000;
  }

  /** No task can be started or resumed any more. */
  get isClosed(): boolean {
    return (
      this.submitted || this.leftMs <= 0 || this.tasks.every(({ name }) => /grading|done/.test(this.stateOf(name)))
    );
  }

  get isOver(): boolean {
    return this.isClosed && [...this.states.values()].every((state) => state === "done");
  }

  stateOf(name: string): ExamTaskView["state"] {
    return this.states.get(name) ?? "new";
  }

  reportOf(name: string): Report | undefined {
    return this.reports.get(name);
  }

  /** How long the clock has run for a task, until it was last paused. */
  usedMsOf(name: string): number {
    return this.usedMs.get(name) ?? 0;
  }

  /** Starts the clock when a task's lab is ready, so setup time is not counted. @returns the remaining time in ms */
  begin(name: string, now: number): number {
    this.pause(now);
    this.states.set(name, "started");
    this.current = name;
    this.runsSince = now;
    return this.leftMs;
  }

  pause(now: number): void {
    const ms = now - (this.runsSince ?? now);
    this.leftMs -= ms;
    this.usedMs.set(this.current, this.usedMsOf(this.current) + ms);
    this.runsSince = undefined;
  }

  flag(name: string, flagged: boolean): void {
    if (flagged) this.flags.add(name);
    else this.flags.delete(name);
  }

  /** The task's final checks have begun. */
  submitTask(name: string): void {
    this.states.set(name, "grading");
  }

  /** @param outcome the report of the attempt, or why there is none */
  grade(name: string, outcome: Report | string): void {
    this.states.set(name, "done");
    this.marks.set(name, typeof outcome === "string" ? { points: 0, missed: [outcome] } : markOf(outcome));
    if (typeof outcome !== "string") this.reports.set(name, outcome);
  }

  submit(): void {
    this.submitted = true;
  }

  get view(): ExamView {
    const { isOver, points } = this;
    return {
      seed: this.settings.seed,
      code: this.code,
      minutes: this.minutes,
      leftMs: Math.max(0, this.leftMs),
      runsSince: this.runsSince ?? null,
      tasks: this.tasks.map(({ name, title, level, minutes }) => ({
        name,
        title,
        minutes,
        weight: Math.round((100 * level) / this.levels),
        state: this.stateOf(name),
        done: this.marks.has(name),
        flagged: this.flags.has(name),
        mark: isOver ? (this.marks.get(name) ?? NOT_STARTED) : null,
      })),
      closed: this.isClosed,
      passMark: PASS_MARK,
      result: isOver ? { points, passed: points >= PASS_MARK } : null,
    };
  }

  /** The entry for the learner's record. */
  result(at: number): ExamResult {
    const { code, points } = this;
    const tasks = this.tasks.map(({ name }) => ({ drill: name, points: this.marks.get(name)?.points ?? 0 }));
    return { code, at, passed: points >= PASS_MARK, points, tasks };
  }

  private get levels(): number {
    return this.tasks.reduce((sum, { level }) => sum + level, 0);
  }

  private get points(): number {
    const weighted = this.tasks.reduce((sum, { name, level }) => sum + (this.marks.get(name)?.points ?? 0) * level, 0);
    return Math.round(weighted / this.levels);
  }
}

/** A task's score is the score of its attempt. */
function markOf({ points, checks, dangers }: Report): Mark {
  const failed = checks.filter(({ passed }) => !passed).map(({ name, reason }) => `${name}: ${reason}`);
  return { points, missed: [...failed, ...dangers.filter(({ counts }) => counts).map(({ text }) => text)] };
}
