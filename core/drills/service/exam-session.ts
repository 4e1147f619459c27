/**
 * An exam in the UI. Each started task keeps its lab until it is graded, so the learner can leave it and return. The
 * clock runs while the learner is in a task. The next task is prepared meanwhile. The exam is stored whenever a task
 * advances, so that it can be opened after the app was killed.
 */
import type { Clock, Timer } from "../../base/platform/clock.ts";
import { CommandError } from "../../contract/backend.ts";
import type { ExamDebrief } from "../../contract/drills/state.ts";
import { EXAM_LABS_MAX, type ExamView } from "../../contract/drills/exam.ts";
import { type ExamReport, examReportOf } from "../exam/exam-report.ts";
import type { Exam, ExamTask } from "../exam/exam.ts";
import type { DrillSource } from "../format/library.ts";
import { idOfReport, type ResultStore } from "../results/result-store.ts";
import { idOf } from "../results/summaries.ts";
import type { DrillSession } from "./drill-session.ts";
import { Standby } from "./standby.ts";
import { examDebriefOf } from "./views.ts";

export interface ExamSessionOptions {
  readonly library: DrillSource;
  readonly results: ResultStore;
  readonly clock: Clock;
  readonly createSession: (name: string, seed: number, onChange: () => void) => DrillSession;
  /** Switches all windows away from a lab. */
  readonly vacate: (id: string) => void;
  readonly onChange: () => void;
}

export class ExamSession {
  /** The tasks that have a lab, by name. */
  private readonly sessions = new Map<string, DrillSession>();
  private readonly standby: Standby<DrillSession>;
  private readonly closing: Promise<void>[] = [];
  /** The task that the learner is in, or is waiting for. */
  private currentName: string | undefined;
  /** The index of the task that was started last. */
  private lastStarted = -1;
  /** Set while the clock runs. */
  private timer: Timer | undefined;
  private isDismissed = false;
  private readonly beganAt: number;
  /** What was stored last. */
  private storedState = "";
  private attemptNotKept = "";
  private examNotKept = "";

  constructor(
    readonly exam: Exam,
    private readonly options: ExamSessionOptions,
  ) {
    this.standby = new Standby(options.clock);
    this.beganAt = options.clock.now();
    this.prepareNext();
  }

  get current(): DrillSession | undefined {
    return this.currentName === undefined ? undefined : this.sessions.get(this.currentName);
  }

  get isOver(): boolean {
    return this.exam.isOver;
  }

  get view(): ExamView {
    const notKept = this.examNotKept || this.attemptNotKept;
    return { ...this.exam.view, ...(notKept !== "" && { notKept }) };
  }

  /** The IDs of the stored results that would show a score before the exam is over. */
  get hiddenIds(): string[] {
    const { exam } = this;
    if (exam.isOver) return [];
    const reports = exam.tasks.flatMap(({ name }) => exam.reportOf(name) ?? []);
    return [idOf({ at: this.beganAt, code: exam.code }), ...reports.map(idOfReport)];
  }

  /** @throws CommandError */
  get report(): ExamReport {
    if (!this.isOver) throw new CommandError("no-drill", "the exam is not over yet");
    return examReportOf(this.exam, this.options.library);
  }

  /** Starts a task, or returns to it. @returns the ID of its lab @throws CommandError */
  open(name: string): string {
    const task = this.find(name);
    const state = this.exam.stateOf(name);
    if (this.exam.isClosed || state === "grading" || state === "done")
      throw new CommandError("drill-running", `${name} has been submitted`);
    if (state === "new") {
      if (this.sessions.size >= EXAM_LABS_MAX)
        throw new CommandError("busy", `${EXAM_LABS_MAX} tasks are already started; submit one of them first`);
      this.sessions.set(name, (this.standby.take(name) ?? this.createSession(task)).start());
      this.lastStarted = this.exam.tasks.indexOf(task);
    }
    this.currentName = name;
    this.update(name);
    return this.sessions.get(name)!.id;
  }

  /** Leaves the current task. If its setup has not finished, it can be started again later. */
  async leave(): Promise<void> {
    const name = this.currentName;
    if (name === undefined) return;
    this.stopWorking();
    const discarded = this.exam.stateOf(name) === "new" ? this.discard(name) : undefined;
    this.changed();
    await discarded;
  }

  flag(name: string, flagged: boolean): void {
    this.exam.flag(this.find(name).name, flagged);
    this.changed();
  }

  /** Started tasks are graded as they were left. The exam is over when all of them are. */
  async submit(): Promise<void> {
    this.exam.submit();
    const left = this.leave();
    this.changed();
    await left;
  }

  /** @throws CommandError */
  debrief(name: string): ExamDebrief {
    return examDebriefOf(this.report.tasks[this.exam.tasks.indexOf(this.find(name))]!);
  }

  /** Deletes all labs. An exam that is not over stays stored as interrupted. */
  async close(): Promise<void> {
    this.isDismissed = true;
    this.stopWorking();
    this.store();
    const discarded = [...this.sessions.keys()].map((name) => this.discard(name));
    await Promise.all([...discarded, ...this.closing, this.standby.close()]);
  }

  private createSession({ name, seed }: ExamTask): DrillSession {
    return this.options.createSession(name, seed, () => this.update(name));
  }

  /** The prepared lab counts toward the limit, and does not compete with a setup for which the learner waits. */
  private prepareNext(): void {
    const { exam, sessions, standby } = this;
    if (exam.isClosed || this.isDismissed) return standby.discard();
    const isNew = (name: string): boolean => exam.stateOf(name) === "new";
    if (standby.name !== undefined || sessions.size >= EXAM_LABS_MAX || [...sessions.keys()].some(isNew)) return;
    const next = [...exam.tasks.slice(this.lastStarted + 1), ...exam.tasks].find(({ name }) => isNew(name));
    try {
      if (next !== undefined) standby.hold(next.name, this.createSession(next));
    } catch {
      // starting the task reports the error
    }
  }

  private find(name: string): ExamTask {
    const task = this.exam.tasks.find((one) => one.name === name);
    if (task === undefined)
      throw new CommandError("drill-running", `an exam is in progress, and ${name} is not one of its tasks`);
    return task;
  }

  /** Follows the phase of a task's session. */
  private update(name: string): void {
    const session = this.sessions.get(name);
    if (session === undefined) return;
    const { clock } = this.options;
    const { phase, problem } = session.view;
    if (phase === "open") {
      if (name === this.currentName)
        this.timer ??= clock.after(this.exam.begin(name, clock.now()), () => void this.submit().catch(() => undefined));
    } else if (this.exam.stateOf(name) !== "new") {
      if (name === this.currentName) this.stopWorking();
      if (phase === "ending") this.exam.submitTask(name, session.run!);
      else {
        this.exam.grade(name, session.result?.report ?? `could not be graded: ${problem}`);
        this.attemptNotKept ||= session.result?.notKept ?? "";
        // `close` reports an error
        this.discard(name).catch(() => undefined);
      }
    }
    this.changed();
  }

  /** An exam is stored from its first task on, and only when its stored form would change. */
  private store(): void {
    const { exam } = this;
    const { tasks, leftMs } = exam.view;
    if (!exam.isOver && tasks.every(({ state }) => state === "new")) return;
    const state = JSON.stringify([tasks, leftMs, tasks.map(({ name }) => exam.markOf(name))]);
    if (state === this.storedState) return;
    this.storedState = state;
    try {
      this.options.results.putExam(examReportOf(exam, this.options.library), this.beganAt);
      this.examNotKept = "";
    } catch (error) {
      this.examNotKept = error instanceof Error ? error.message : String(error);
    }
  }

  private stopWorking(): void {
    if (this.current !== undefined) this.options.vacate(this.current.id);
    this.currentName = undefined;
    this.timer?.cancel();
    this.timer = undefined;
    this.exam.pause(this.options.clock.now());
  }

  private discard(name: string): Promise<void> {
    const closed = this.sessions.get(name)!.close();
    this.sessions.delete(name);
    this.closing.push(closed);
    return closed;
  }

  private changed(): void {
    // `update` receives the result or the error
    if (this.exam.isClosed) for (const { run } of this.sessions.values()) run?.finish().catch(() => undefined);
    this.store();
    this.prepareNext();
    this.options.onChange();
  }
}
