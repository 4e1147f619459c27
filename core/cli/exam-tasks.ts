/**
 * The tasks of an exam, one after the other in this terminal. While the learner works on one, the next is prepared and
 * the one before it is graded.
 */
import { nodeClock } from "../base/platform/node/clock.ts";
import { EXAM_LABS_MAX } from "../contract/drills/exam.ts";
import type { DrillRun, DrillRunOptions, Exam, Report } from "../drills/index.ts";
import { attachShell } from "./drill-shell.ts";
import type { ExamTerminal } from "./exam-terminal.ts";
import { solveWithScript } from "./run-drill.ts";
import { finishUnlessAborted, type PreparedDrill, prepareDrill } from "./with-drill.ts";

export interface ExamTasksOptions extends Pick<DrillRunOptions, "library" | "version"> {
  readonly exam: Exam;
  readonly terminal: ExamTerminal;
  /** The solution that is run in each task; undefined if the learner works in a shell. */
  readonly solution: string | undefined;
  readonly json: boolean;
  /** Also ends the grading. */
  readonly signal: AbortSignal;
  /** A task was submitted or graded. */
  readonly onProgress: (graded?: Report) => void;
}

const END_EXAM = "End the exam? Submitted tasks are graded and kept, and the others get no points.";
const END_GRADING =
  "Stop the final checks? A task that is not graded yet gets points only for the checks that have passed.";

export class ExamTasks {
  /** For each task that was run: resolves when it is graded and its lab is deleted. */
  private readonly closing: Promise<void>[] = [];
  private readonly endedEarly = new AbortController();
  private next: PreparedDrill | undefined;
  private onSubmitted: () => void = () => undefined;

  constructor(private readonly options: ExamTasksOptions) {}

  /** The learner or a signal has ended the exam. */
  get isInterrupted(): boolean {
    return this.endedEarly.signal.aborted || this.options.signal.aborted;
  }

  /** Resolves when no lab is left. @throws DrillSetupError, after the submitted tasks have been graded */
  async run(): Promise<void> {
    const { exam, terminal } = this.options;
    this.prepare(0);
    try {
      for (let at = 0; !exam.isClosed && !this.isInterrupted; at++) await this.runTask(at);
    } finally {
      exam.submit();
      if (exam.view.tasks.some(({ state }) => state === "grading") && !this.options.signal.aborted)
        terminal.say("\nWaiting for the final checks.\n");
      await Promise.allSettled([...this.closing, this.next?.discard()]);
      await terminal.close();
    }
    await Promise.all(this.closing);
  }

  private prepare(at: number): void {
    const { exam, library, version, signal } = this.options;
    const task = exam.tasks[at];
    if (task === undefined) return;
    const { name, seed } = task;
    const unwanted = AbortSignal.any([signal, this.endedEarly.signal]);
    this.next = prepareDrill({ library, version, name, seed, exam: true }, unwanted, (drill) => this.take(at, drill));
  }

  /** Resolves when the task is submitted. */
  private async runTask(at: number): Promise<void> {
    const { exam, terminal } = this.options;
    const { tasks, leftMs } = exam.view;
    const { title, weight } = tasks[at]!;
    terminal.say(
      `\nTask ${at + 1} of ${tasks.length} (weight ${weight}%): ${title}. ${Math.ceil(leftMs / 60_000)} minutes left. Preparing the lab.\n`,
    );
    // The lab of the next task counts toward the limit too.
    const oldest = at + 1 - EXAM_LABS_MAX;
    if (tasks[oldest]?.state === "grading") terminal.stage(`Wait for the final checks of task ${oldest + 1}`);
    await this.closing[oldest];
    if (this.isInterrupted) return;
    const submitted = new Promise<void>((resolve) => (this.onSubmitted = resolve));
    const prepared = this.next!;
    this.next = undefined;
    this.closing.push(prepared.run((stage) => terminal.stage(stage)));
    await Promise.race([submitted, this.closing[at]]);
  }

  private async take(at: number, drill: DrillRun): Promise<void> {
    const { exam, terminal, solution, signal, onProgress } = this.options;
    const { name } = exam.tasks[at]!;
    await terminal.answered();
    if (this.isInterrupted) return;
    this.prepare(at + 1);
    // Not earlier: before the first task, Ctrl-C loses nothing.
    terminal.onInterrupt = () => this.askToEnd();
    await this.work(name, drill);
    if (signal.aborted) return;
    const graded = finishUnlessAborted(drill, solution ?? "", signal).catch(
      (error: unknown) => `could not be graded: ${error instanceof Error ? error.message : String(error)}`,
    );
    // The signal stops the lab's processes, so the checks say nothing after it.
    const keepInterim = (): void => void (!signal.aborted && exam.submitTask(name, drill) && onProgress());
    keepInterim();
    const unsubscribe = drill.onChange(keepInterim);
    this.onSubmitted();
    const outcome = await graded.finally(unsubscribe);
    if (outcome === undefined) return;
    exam.grade(name, outcome);
    onProgress(typeof outcome === "object" ? outcome : undefined);
  }

  /** Runs the exam's clock until the task is submitted or the time is up. */
  private async work(name: string, drill: DrillRun): Promise<void> {
    const { exam, terminal, solution, json, signal } = this.options;
    const timer = nodeClock.after(exam.begin(name, nodeClock.now()), () => {
      exam.submit();
      terminal.say("\r\nTime is up.\r\n");
      // `take` awaits the result, and sees any error.
      drill.finish().catch(() => undefined);
    });
    const stopClock = (): void => {
      timer.cancel();
      exam.pause(nodeClock.now());
    };
    // A shell with jobs takes a moment to close, which must not cost the learner time.
    const unsubscribe = drill.onChange(() => void (drill.isEnding && stopClock()));
    try {
      await (terminal.keyboard === undefined
        ? solveWithScript(drill, { solution, json }, signal)
        : attachShell(drill, terminal.keyboard, signal));
    } finally {
      unsubscribe();
      stopClock();
    }
  }

  private askToEnd(): void {
    const { exam, terminal, signal } = this.options;
    const exit = (): void => void process.emit("SIGINT", "SIGINT");
    if (exam.isOver || signal.aborted) exit();
    else if (exam.isClosed) terminal.ask(END_GRADING, exit);
    else
      terminal.ask(END_EXAM, () => {
        exam.submit();
        this.endedEarly.abort("SIGINT");
      });
  }
}
