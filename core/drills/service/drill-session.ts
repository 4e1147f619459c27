/**
 * One drill in the UI, from its start until the learner leaves it: setup, attempt, final checks and debrief. The phases
 * run in the background, and `onChange` reports each change. The setup begins at once, but waits for `start` to finish.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { DrillPhase, DrillView, SetupStep } from "../../contract/drills/state.ts";
import { type Drill, listedChecksOf } from "../format/drill.ts";
import type { DrillSource } from "../format/library.ts";
import type { ResultStore } from "../results/result-store.ts";
import type { DrillRun } from "../run/drill-run.ts";
import type { DrillRunOptions } from "../run/run-options.ts";
import type { Report } from "../run/report.ts";
import { DANGER_COSTS, HINT_COSTS } from "../run/score.ts";
import { StartGate } from "../run/start-gate.ts";
import { checkOf, figuresOf, reportOf, serviceOf } from "./views.ts";

/** The part of `DrillRun` that the manager uses. */
export type ActiveRun = Pick<
  DrillRun,
  | "lab"
  | "drill"
  | "availability"
  | "startedAt"
  | "hints"
  | "checks"
  | "visibleChecks"
  | "isConcealed"
  | "isRevealed"
  | "figures"
  | "isEnding"
  | "onChange"
  | "check"
  | "hint"
  | "reveal"
  | "finish"
  | "giveUp"
  | "interimReport"
  | "close"
>;
export type Prepare = (options: DrillRunOptions, signal: AbortSignal) => Promise<ActiveRun>;

/** The lab options that all drills share. */
export type DrillLabOptions = Omit<
  DrillRunOptions,
  | "library"
  | "name"
  | "seed"
  | "directory"
  | "labId"
  | "otherBlocks"
  | "preferredBlock"
  | "onStep"
  | "exam"
  | "conceal"
  | "gate"
>;

export interface DrillSessionOptions {
  readonly id: string;
  readonly name: string;
  readonly seed: number;
  readonly library: DrillSource;
  readonly lab: DrillLabOptions;
  readonly otherBlocks: ReadonlySet<number>;
  readonly preferredBlock?: number | undefined;
  readonly prepare: Prepare;
  /** An exam task shows no check results, hints or debrief. A generated drill hides nothing. */
  readonly kind: "drill" | "exam" | "generated";
  /** undefined if the attempt is not stored */
  readonly results: ResultStore | undefined;
  readonly onChange: () => void;
}

interface Result {
  readonly report: Report;
  /** why the attempt could not be written to the learner's record; "" if it was written */
  readonly notKept: string;
}

const NO_FIGURES = { acknowledged: 0, longestMs: 0, totalMs: 0, downSince: null, commands: 0, dangers: 0 };

export class DrillSession {
  private readonly steps: { step: SetupStep; at: number }[] = [];
  private readonly stop = new AbortController();
  private readonly gate = new StartGate();
  private readonly directory: string;
  /** Read with sample addresses at first, then replaced by the run's copy, which has the real ones. */
  private drill: Drill;
  private phase: DrillPhase = "set-up";
  private problem = "";
  private current: ActiveRun | undefined;
  private outcome: Result | undefined;
  private readonly beginning: Promise<void>;
  private closing: Promise<void> | undefined;

  /** @throws DrillFormatError if the drill is invalid, before anything is created */
  constructor(private readonly options: DrillSessionOptions) {
    this.drill = options.library.read(options.name, options.seed);
    this.directory = mkdtempSync(join(tmpdir(), "quorum-lab-drill-"));
    this.beginning = this.begin();
  }

  get id(): string {
    return this.options.id;
  }
  /** Undefined until the setup has finished. */
  get run(): ActiveRun | undefined {
    return this.current;
  }
  /** Undefined until the attempt is over. */
  get result(): Result | undefined {
    return this.outcome;
  }
  get hasFailed(): boolean {
    return this.phase === "failed";
  }

  get view(): DrillView {
    const { drill, current: run } = this;
    const hints = run?.hints ?? [];
    const secret = this.options.kind === "exam";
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
          ? listedChecksOf(drill).map(({ id, name }) => ({ id, name, passed: false, reason: "", greenAt: null }))
          : run.visibleChecks.map(checkOf),
      passing:
        run === undefined || secret ? 0 : (this.result?.report ?? run).checks.filter(({ passed }) => passed).length,
      concealed: run?.isConcealed === true,
      revealed: run?.isRevealed === true ? drill.cause : null,
      hints,
      hintsLeft: secret ? 0 : drill.hints.length - hints.length,
      hintCosts: HINT_COSTS,
      dangerCosts: DANGER_COSTS,
      figures: run === undefined || secret ? NO_FIGURES : figuresOf(run),
      report: this.result === undefined || secret ? null : reportOf(this.result.report, this.result.notKept),
    };
  }

  /** The learner wants to begin. The time that the UI shows for the setup counts from now. */
  start(): this {
    for (const step of this.steps) step.at = this.options.lab.clock.now();
    this.gate.open();
    return this;
  }

  /** Stops the drill and deletes its lab, in any phase. */
  close(): Promise<void> {
    this.closing ??= this.end();
    return this.closing;
  }

  private async begin(): Promise<void> {
    const { name, seed, library, lab, otherBlocks, preferredBlock, prepare, onChange, id, kind } = this.options;
    const onStep = (step: SetupStep): void => {
      this.steps.push({ step, at: lab.clock.now() });
      onChange();
    };
    try {
      const run = await prepare(
        {
          ...lab,
          library,
          name,
          seed,
          directory: this.directory,
          labId: id,
          otherBlocks,
          preferredBlock,
          onStep,
          gate: this.gate,
          exam: kind === "exam",
          ...(kind === "generated" && { conceal: false }),
        },
        this.stop.signal,
      );
      this.current = run;
      this.drill = run.drill;
      if (this.stop.signal.aborted) return;
      this.phase = "open";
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

  /** The attempt is stored before its result is shown. */
  private over(report: Report): void {
    if (this.stop.signal.aborted) return;
    let notKept = "";
    try {
      this.options.results?.addAttempt(report);
    } catch (error) {
      notKept = error instanceof Error ? error.message : String(error);
    }
    this.outcome = { report, notKept };
    this.phase = "over";
    this.options.onChange();
  }

  private async end(): Promise<void> {
    this.stop.abort("SIGTERM");
    await this.beginning;
    await this.current?.close();
    rmSync(this.directory, { recursive: true, force: true });
  }
}
