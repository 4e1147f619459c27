/**
 * An exam: several drills under one time limit, in any order, and scored at the end. A task can be left and resumed
 * until it is submitted. Pure: the caller passes in the times.
 */
import { examCode } from "../../contract/drills/exam-code.ts";
import type { ExamSettings, ExamTaskView, ExamView } from "../../contract/drills/exam.ts";
import type { Drill } from "../format/drill.ts";
import { failureOf } from "../run/debrief.ts";
import type { DrillRun } from "../run/drill-run.ts";
import type { Report } from "../run/report.ts";

/** As in the CKA. */
const PASS_MARK = 66;

export type ExamTask = Pick<Drill, "name" | "title" | "level" | "minutes" | "seed">;
export type Candidate = Pick<Drill, "name" | "title" | "level" | "minutes" | "topic" | "chaos" | "kubernetes">;
type Mark = NonNullable<ExamTaskView["mark"]>;

export class Exam {
  readonly code: string;
  readonly minutes: number;
  private readonly states = new Map<string, ExamTaskView["state"]>();
  private readonly marks = new Map<string, Mark>();
  private readonly reports = new Map<string, Report>();
  /** Which checks passed when the interim report of a task was made. */
  private readonly interimChecks = new Map<string, string>();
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

  /**
   * The task's final checks have begun. Its interim report counts if they never finish. A check may begin to pass only
   * now, so call this again whenever the attempt changes.
   * @returns whether the interim report has changed
   */
  submitTask(name: string, attempt: Pick<DrillRun, "checks" | "visibleChecks" | "interimReport">): boolean {
    const checks = [...attempt.checks, ...attempt.visibleChecks].map(({ passed }) => passed).join();
    if (this.interimChecks.get(name) === checks) return false;
    this.interimChecks.set(name, checks);
    this.states.set(name, "grading");
    this.setOutcome(name, attempt.interimReport());
    return true;
  }

  /** @param outcome the report of the attempt, or why there is none */
  grade(name: string, outcome: Report | string): void {
    this.states.set(name, "done");
    this.setOutcome(name, outcome);
  }

  /** The task's mark if the exam ends now. */
  markOf(name: string): Mark {
    return (
      this.marks.get(name) ?? { points: 0, missed: [this.stateOf(name) === "new" ? "not started" : "not submitted"] }
    );
  }

  submit(): void {
    this.submitted = true;
  }

  get view(): ExamView {
    const { isOver } = this;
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
        done: this.stateOf(name) === "done",
        flagged: this.flags.has(name),
        mark: isOver ? this.markOf(name) : null,
      })),
      closed: this.isClosed,
      passMark: PASS_MARK,
      result: isOver ? this.result : null,
    };
  }

  /** The result if the exam ends now. */
  get result(): NonNullable<ExamView["result"]> {
    const weighted = this.tasks.reduce((sum, { name, level }) => sum + this.markOf(name).points * level, 0);
    const points = Math.round(weighted / this.levels);
    return { points, passed: points >= PASS_MARK };
  }

  private get levels(): number {
    return this.tasks.reduce((sum, { level }) => sum + level, 0);
  }

  private setOutcome(name: string, outcome: Report | string): void {
    this.marks.set(name, typeof outcome === "string" ? { points: 0, missed: [outcome] } : markOfReport(outcome));
    if (typeof outcome === "string") this.reports.delete(name);
    else this.reports.set(name, outcome);
  }
}

/** A task's score is the score of its attempt. */
function markOfReport({ points, checks, dangers }: Report): Mark {
  const missed = [
    ...checks.filter(({ passed }) => !passed).map(failureOf),
    ...dangers.filter(({ counts }) => counts).map(({ text }) => text),
  ];
  return { points, missed };
}
