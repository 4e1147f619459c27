/**
 * One drill in the UI, from its start until the learner leaves it: setup, attempt, final checks and debrief. The phases
 * run in the background, and `onChange` reports each change.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { DrillPhase, DrillView, SetupStep } from "../../contract/drills.ts";
import type { Drill } from "../format/drill.ts";
import type { DrillSource } from "../format/library.ts";
import { type RecordFile, saveAttempt } from "../progress.ts";
import type { DrillRun, DrillRunOptions } from "../run/drill-run.ts";
import type { Report } from "../run/report.ts";
import { DANGER_COSTS, HINT_COSTS } from "../run/score.ts";
import { checkOf, figuresOf, reportOf, serviceOf } from "./views.ts";
import type { Timer } from "../../base/platform/clock.ts";
import type { Exam } from "../exam/exam.ts";

/** The part of `DrillRun` that the manager uses. */
export type ActiveRun = Pick<
  DrillRun,
  | "lab"
  | "drill"
  | "availability"
  | "startedAt"
  | "hints"
  | "checks"
  | "figures"
  | "isEnding"
  | "onChange"
  | "check"
  | "hint"
  | "finish"
  | "close"
>;
export type Prepare = (options: DrillRunOptions, signal: AbortSignal) => Promise<ActiveRun>;

/** The lab options that all drills share. */
export type DrillLabOptions = Omit<
  DrillRunOptions,
  "library" | "name" | "seed" | "folder" | "labId" | "otherBlocks" | "onStep" | "exam"
>;

export interface DrillSessionOptions {
  readonly id: string;
  readonly name: string;
  readonly seed: number;
  readonly library: DrillSource;
  readonly lab: DrillLabOptions;
  readonly otherBlocks: ReadonlySet<number>;
  readonly prepare: Prepare;
  /** The exam that this drill is a task of. */
  readonly exam: Exam | undefined;
  /** the learner's record; undefined if the attempt is not recorded */
  readonly record: RecordFile | undefined;
  readonly onChange: () => void;
}

const NO_FIGURES = { acknowledged: 0, longestMs: 0, totalMs: 0, downSince: null, commands: 0, dangers: 0 };

export class DrillSession {
  private readonly steps: { step: SetupStep; at: number }[] = [];
  private readonly stop = new AbortController();
  private readonly folder: string;
  /** Read with sample addresses at first, then replaced by the run's copy, which has the real ones. */
  private drill: Drill;
  private phase: DrillPhase = "set-up";
  private problem = "";
  private current: ActiveRun | undefined;
  private result: { readonly report: Report; readonly notKept: string } | undefined;
  private readonly beginning: Promise<void>;
  /** In an exam, submits the task when the time is up. */
  private timer: Timer | undefined;
  private endedAt: number | undefined;
  private closing: Promise<void> | undefined;

  /** @throws DrillFormatError if the drill is invalid, before anything is created */
  constructor(private readonly options: DrillSessionOptions) {
    this.drill = options.library.read(options.name, options.seed);
    this.folder = mkdtempSync(join(tmpdir(), "quorum-lab-drill-"));
    this.beginning = this.begin();
  }

  get id(): string {
    return this.options.id;
  }
  /** Undefined until the setup has finished. */
  get run(): ActiveRun | undefined {
    return this.current;
  }
  get report(): Report | undefined {
    return this.options.exam === undefined ? this.result?.report : undefined;
  }

  get view(): DrillView {
    const { drill, current: run } = this;
    const hints = run?.hints ?? [];
    const secret = this.options.exam !== undefined;
    return {
      id: this.options.id,
      name: drill.name,
      title: drill.title,
      level: drill.level,
      minutes: drill.minutes,
      flavour: drill.flavour,
      seed: drill.seed,
      phase: this.phase,
      problem: this.problem,
      steps: [...this.steps],
      startedAt: run?.startedAt ?? 0,
      host: drill.host,
      why: drill.why,
      task: drill.task,
      writes: drill.writes > 0,
      service: serviceOf(drill),
      checks:
        run === undefined || secret
          ? drill.checks.map(({ id, name }) => ({ id, name, passed: false, reason: "", greenAt: null }))
          : run.checks.map(checkOf),
      hints,
      hintsLeft: secret ? 0 : drill.hints.length - hints.length,
      hintCosts: HINT_COSTS,
      dangerCosts: DANGER_COSTS,
      figures: run === undefined ? NO_FIGURES : figuresOf(run),
      report: this.result === undefined || secret ? null : reportOf(this.result.report, this.result.notKept),
    };
  }

  /** Stops the drill and deletes its lab, in any phase. */
  close(): Promise<void> {
    this.closing ??= this.end();
    return this.closing;
  }

  private async begin(): Promise<void> {
    const { name, seed, library, lab, otherBlocks, prepare, onChange, id, exam } = this.options;
    const onStep = (step: SetupStep): void => {
      this.steps.push({ step, at: lab.clock.now() });
      onChange();
    };
    try {
      const run = await prepare(
        { ...lab, library, name, seed, folder: this.folder, labId: id, otherBlocks, onStep, exam: exam !== undefined },
        this.stop.signal,
      );
      this.current = run;
      this.drill = run.drill;
      if (this.stop.signal.aborted) return;
      this.phase = "open";
      // `onRunChange` handles the result or the error
      if (exam !== undefined)
        this.timer = lab.clock.after(exam.begin(name, run.startedAt), () => void run.finish().catch(() => undefined));
      run.onChange(() => this.onRunChange(run));
      this.onRunChange(run);
    } catch (error) {
      if (this.stop.signal.aborted) return;
      this.phase = "failed";
      this.problem = error instanceof Error ? error.message : String(error);
      onChange();
    }
  }

  private onRunChange(run: ActiveRun): void {
    // `drill finish` may have been typed in a shell
    if (run.isEnding && this.phase === "open") {
      this.phase = "ending";
      this.endedAt = this.options.lab.clock.now();
      run.finish().then(
        (report) => this.over(report),
        (error: unknown) => {
          if (this.stop.signal.aborted) return;
          this.phase = "failed";
          this.problem = error instanceof Error ? error.message : String(error);
          this.options.onChange();
        },
      );
    }
    this.options.onChange();
  }

  private over(report: Report): void {
    if (this.stop.signal.aborted) return;
    let notKept = "";
    try {
      const { record } = this.options;
      if (record !== undefined) saveAttempt(record.file, record.learner, report);
    } catch (error) {
      notKept = error instanceof Error ? error.message : String(error);
    }
    this.result = { report, notKept };
    this.options.exam?.end(this.endedAt!, report);
    this.phase = "over";
    this.options.onChange();
  }

  private async end(): Promise<void> {
    this.stop.abort("SIGTERM");
    await this.beginning;
    this.timer?.cancel();
    this.options.exam?.end(this.endedAt ?? this.options.lab.clock.now(), undefined);
    await this.current?.close();
    rmSync(this.folder, { recursive: true, force: true });
  }
}
