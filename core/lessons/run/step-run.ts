/** One step of a running lesson: prepares it, waits for the prediction and for its conditions, and reveals the result. */
import type { LessonStepView } from "../../contract/lessons.ts";
import type { Condition, Step } from "../format/lesson.ts";
import { firstUnmet } from "./conditions.ts";
import type { LessonLab } from "./lesson-lab.ts";

/** The time between two messages that a step delivers, in which the learner can follow each. */
const MESSAGE_MS = 700;
/** The pause after an evaluation is this many times its duration, so that costly checks leave the CPU to the lab. */
const PAUSE_FACTOR = 2;
const PAUSE_MS = { least: 50, most: 1000 };
const CTRL_C = "\x03";

export class StepRun {
  view: LessonStepView;
  /** The step, with the values that its variables had when it began. */
  private step: Step;
  private hurried = false;
  /** The messages of `deliver` and `drop` are being settled. */
  private settling = false;
  private settledAt = -Infinity;
  private readonly settled = new Set<string>();
  private script: Promise<void> = Promise.resolve();
  private scriptRuns = false;
  private scriptFailure = "";

  constructor(
    private readonly source: Step,
    private readonly lab: LessonLab,
    private readonly onChange: () => void,
  ) {
    this.step = source;
    this.view = {
      kind: "step",
      title: lab.substitute(source.title),
      phase: "preparing",
      ...{ text: "", prediction: null, instruction: "", command: "", host: "", button: "", waiting: "", why: "" },
      ...{ acting: false, slow: false, pending: "", display: {} },
    };
  }

  /** Resolves when the step is complete. @throws Error if a script fails, or when the lesson is over */
  async run(): Promise<void> {
    await this.prepare();
    while (this.view.prediction?.answers.length === 0) await this.lab.pause(PAUSE_MS.least);
    await this.awaitResult();
    await this.reveal();
  }

  predict(choice: number): void {
    const { prediction, phase } = this.view;
    if (phase === "predict" && prediction?.answers.length === 0 && choice < prediction.choices.length)
      this.update({ prediction: { ...prediction, answers: [choice] } });
  }

  /** Does what the step's button says. */
  act(): void {
    if (this.view.phase !== "act" || this.view.button === "" || this.view.acting) return;
    this.update({ acting: true });
    this.script = this.runScript();
  }

  hurry(): void {
    if (!this.view.slow) return;
    this.hurried = true;
    this.setSlowdown(1);
    this.update({ slow: false });
  }

  private async prepare(): Promise<void> {
    const { lab, source } = this;
    lab.observe();
    for (const { id, host } of lab.lab.snapshot().state.terminals)
      if (lab.substitute(source.interrupt).includes(host))
        await lab.lab.execute("terminal.input", { id, data: CTRL_C });
    await lab.script("before", source.before, source.host);
    if (source.stepMode) await lab.enterStepMode();
    await this.poll(lab.substitute(source.ready));
    lab.observe();
    await lab.remember(source.remember, source.host);
    lab.transcript.clear();
    this.step = lab.substitute(source);
    const { title, text, prediction, instruction, run, host, button, waiting, display } = this.step;
    this.update({
      ...{ title, text, instruction, command: run, host, button, waiting },
      display: { ...(run !== "" && { terminal: host }), ...display },
      ...(prediction !== null && { phase: "predict", prediction: { ...prediction, answers: [] } }),
    });
  }

  private async awaitResult(): Promise<void> {
    const { until, slow, button, deliver } = this.step;
    if (until.length === 0) return;
    this.setSlowdown(slow);
    this.settling = button === "";
    this.update({ phase: "act", slow: slow > 1 || deliver.length > 0 || until.some(({ kind }) => kind === "wait") });
    try {
      await this.poll(until);
    } finally {
      this.settling = false;
      await this.script;
    }
    this.setSlowdown(1);
  }

  private async reveal(): Promise<void> {
    const { lab, source } = this;
    lab.observe();
    await lab.script("after", source.after, this.step.host);
    lab.observe();
    await lab.remember(source.result.remember, this.step.host);
    const { display: before, prediction } = this.view;
    const result = lab.substitute(source.result.display);
    // A selection or a highlight belongs to its view.
    const { terminal } = before;
    const kept = result.view === undefined || result.view === before.view ? before : terminal && { terminal };
    const choices = prediction?.choices.map((choice, at) => ({
      ...choice,
      explanation: lab.substitute(source.prediction!.choices[at]!.explanation),
    }));
    this.update({
      ...{ phase: "done", acting: false, slow: false, why: lab.substitute(source.why) },
      display: { ...kept, ...result },
      prediction: prediction && { ...prediction, choices: choices! },
    });
  }

  private async poll(conditions: readonly Condition[]): Promise<void> {
    const { clock } = this.lab;
    for (const startedAt = clock.monotonic(); ;) {
      const now = clock.monotonic();
      const reason = await firstUnmet(conditions, this.lab, this.hurried ? Infinity : now - startedAt);
      const pending = reason === "" ? "" : this.scriptFailure || reason;
      if (pending !== this.view.pending) this.update({ pending });
      if (reason === "") return;
      if (this.settling && !this.scriptRuns) this.settleMessages();
      const pauseMs = PAUSE_FACTOR * (clock.monotonic() - now);
      await this.lab.pause(Math.min(PAUSE_MS.most, Math.max(PAUSE_MS.least, pauseMs)));
    }
  }

  private async runScript(): Promise<void> {
    const { script, host, deliver, drop } = this.step;
    this.scriptRuns = true;
    this.scriptFailure = "";
    try {
      await this.lab.script("script", script, host);
      this.settling = true;
    } catch (error) {
      // The learner may have done part of it already, and can try again.
      this.scriptFailure = (error as Error).message;
    }
    this.scriptRuns = false;
    if (this.scriptFailure !== "" || deliver.length + drop.length === 0) this.update({ acting: false });
  }

  /** Delivers the oldest held message that `deliver` matches, and drops all others that `drop` matches. */
  private settleMessages(): void {
    const { steps } = this.lab.lab.world;
    const matches = (patterns: readonly string[], text: string): boolean =>
      patterns.some((pattern) => new RegExp(pattern).test(text));
    for (const { id, text } of steps.letters()) {
      // A message stays in the list until its sender confirms.
      if (this.settled.has(id)) continue;
      const now = this.lab.clock.monotonic();
      const isDelivered = matches(this.step.deliver, text);
      if (isDelivered ? !this.hurried && now - this.settledAt < MESSAGE_MS : !matches(this.step.drop, text)) continue;
      if (isDelivered) this.settledAt = now;
      this.settled.add(id);
      steps.settle([id], isDelivered ? "delivered" : "dropped");
    }
  }

  private setSlowdown(slowdown: number): void {
    if (this.step.slow > 1) this.lab.lab.faults.pace(slowdown);
  }

  private update(change: Partial<LessonStepView>): void {
    this.view = { ...this.view, ...change };
    this.onChange();
  }
}
