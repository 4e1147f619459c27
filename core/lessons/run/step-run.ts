/**
 * One step of a running lesson: prepares it, waits for the prediction and for its conditions, and reveals the result.
 * It goes on only while the lab is as its text describes, and otherwise says what is different.
 */
import { isDeepStrictEqual } from "node:util";
import type { LessonStepView } from "../../contract/lessons/state.ts";
import type { Step } from "../format/lesson.ts";
import { isCommandKind } from "../format/read-conditions.ts";
import { RAFT_NUMBERS, stringsIn, variablesIn } from "../format/variables.ts";
import { remember } from "./captures.ts";
import { commandDifference, firstUnmet, matchedCommands } from "./conditions.ts";
import type { LessonLab } from "./lesson-lab.ts";
import { Situation } from "./situation.ts";
import { StepAction } from "./step-action.ts";
import type { TypedCommand } from "./transcript.ts";

/** The pause after an evaluation is this many times its duration, so that costly checks leave the CPU to the lab. */
const PAUSE_FACTOR = 2;
const PAUSE_MS = { least: 50, most: 1000 };
/**
 * How long an obstacle must last before it is reported as a difference. A member's state can lag behind a command's
 * result, and what is merely awaited may take as long as a lease or an election. That, or the start of a program, takes
 * longer on a busy computer, so its limit grows with the load.
 */
const PATIENCE_MS = { certain: 1000, lagging: 3000, hanging: 8000, awaited: 25_000, unlimited: Infinity };
const CTRL_C = "\x03";

/** Why a step cannot go on now. */
interface Obstacle {
  readonly text: string;
  readonly patience: keyof typeof PATIENCE_MS;
  /** The cause is a command that failed or hangs, and was not the step's own. */
  readonly mistyped?: boolean;
  /** That command still occupies the terminal of the step's host. */
  readonly hangs?: boolean;
}

const obstacle = (patience: Obstacle["patience"], text: string): Obstacle | undefined =>
  text === "" ? undefined : { patience, text };
const LEARNERS_TURN: Obstacle = { patience: "unlimited", text: "" };

export class StepRun {
  view: LessonStepView;
  /** The step, with the values that its variables had when it appeared. */
  private step: Step;
  private readonly action: StepAction;
  private readonly namesRoles: boolean;
  private readonly namesNumbers: boolean;
  /** The lab was as expected when the learner began the action. */
  private beganAsExpected = true;
  private leader = "";
  private hurried = false;
  private left = false;

  constructor(
    private readonly source: Step,
    private readonly lab: LessonLab,
    private readonly onChange: () => void,
  ) {
    this.step = source;
    this.action = new StepAction(lab);
    const texts = stringsIn(source);
    this.namesRoles = texts.flatMap(variablesIn).some((name) => /^(leader|follower\d*)$/.test(name));
    // By the end of the name, because its beginning can be another variable, as in {{{{leader}}.term}}.
    this.namesNumbers = Object.keys(RAFT_NUMBERS).some((name) => texts.some((text) => text.includes(`${name}}}`)));
    this.view = {
      kind: "step",
      title: lab.substitute(source.title),
      phase: "preparing",
      ...{ text: "", prediction: null, instruction: "", command: "", host: "", button: "", waiting: "", why: "" },
      ...{ acting: false, slow: false, pending: "", difference: "", mistyped: false, hangs: false },
      ...{ display: {}, ran: [] },
    };
  }

  /**
   * Resolves when the learner has left the completed step.
   * @param onStart called when the lab is as the step needs it, and before the step changes it
   * @throws Error if a script fails, or when the lesson is over
   */
  async run(onStart: () => Promise<void>): Promise<void> {
    await this.prepare(onStart);
    await this.poll(async () => {
      const changed = await this.changed();
      return changed ?? (this.view.prediction?.answers.length === 0 ? LEARNERS_TURN : undefined);
    });
    await this.awaitResult();
    await this.reveal();
    await this.poll(async () => {
      if (this.left) return undefined;
      // Otherwise a repeated command would time out, beside a text that says that it succeeded.
      if (this.attempts.some(({ status }) => status === undefined)) this.action.settleMessages(this.step, true);
      return (await this.changedAfterward()) ?? LEARNERS_TURN;
    });
  }

  predict(choice: number): void {
    const { prediction, phase } = this.view;
    if (phase === "predict" && prediction?.answers.length === 0 && choice < prediction.choices.length)
      this.update({ prediction: { ...prediction, answers: [choice] } });
  }

  /** Does what the step's button says. */
  act(): void {
    if (this.view.phase !== "act" || this.view.button === "" || this.view.acting) return;
    const { action, step } = this;
    this.update({ acting: true });
    void action.press(step).then(() => {
      if (action.failure !== "" || step.deliver.length + step.drop.length === 0) this.update({ acting: false });
    });
  }

  hurry(): void {
    if (!this.view.slow) return;
    this.hurried = true;
    this.setSlowdown(1);
    this.update({ slow: false });
  }

  leave(): void {
    this.left = true;
  }

  private async prepare(onStart: () => Promise<void>): Promise<void> {
    const { lab, source } = this;
    await this.poll(async () => {
      lab.observe();
      return this.undeclared([]) ?? obstacle("lagging", await firstUnmet(lab.substitute(source.given), lab));
    });
    await onStart();
    for (const { id, host } of lab.state.terminals)
      if (lab.substitute(source.interrupt).includes(host))
        await lab.lab.execute("terminal.input", { id, data: CTRL_C });
    await lab.script("before", source.before, source.host);
    if (source.stepMode) {
      await lab.enterStepMode();
      lab.expected = lab.expected.inStepMode();
    }
    const ready = lab.substitute(source.ready);
    await this.poll(async (waitedMs) => obstacle("awaited", await firstUnmet(ready, lab, waitedMs)));
    if (source.before !== "") lab.expected = Situation.of(lab.state);
    await this.present();
  }

  private async present(): Promise<void> {
    const { lab, source } = this;
    if (this.namesNumbers) await lab.awaitReports();
    lab.observe();
    this.leader = Situation.of(lab.state).leader;
    await remember(source.remember, lab, source.host);
    this.step = lab.substitute(source);
    const { title, text, prediction, instruction, run, host, button, waiting, display } = this.step;
    lab.transcript.clear(host, run);
    this.update({
      ...{ title, text, instruction, command: run, host, button, waiting },
      display: { ...(run !== "" && { terminal: host }), ...display },
      prediction: prediction && { ...prediction, answers: this.view.prediction?.answers ?? [] },
      ...(prediction !== null && this.view.phase === "preparing" && { phase: "predict" }),
    });
  }

  private async awaitResult(): Promise<void> {
    const { until, slow, deliver } = this.step;
    if (until.length > 0) {
      this.setSlowdown(slow);
      this.update({ phase: "act", slow: slow > 1 || deliver.length > 0 || until.some(({ kind }) => kind === "wait") });
    }
    await this.poll(async (waitedMs) => {
      const changed = await this.changed();
      if (changed !== undefined) return changed;
      const missing = await this.missingResult(this.hurried ? Infinity : waitedMs);
      if (missing !== undefined) this.action.settleMessages(this.step, this.hurried);
      if (this.action.scriptRuns) return missing ?? LEARNERS_TURN;
      // Again, because the conditions can take a while.
      return missing ?? this.notByAction();
    });
    this.lab.expected = Situation.of(this.lab.state);
    this.setSlowdown(1);
  }

  private async missingResult(waitedMs: number): Promise<Obstacle | undefined> {
    const { lab, step, action } = this;
    const { guarded } = lab.lesson;
    const ended = guarded ? commandDifference(step.until, lab.transcript.commands, step.host) : "";
    const last = lab.transcript.commands.at(-1);
    const mistyped = last !== undefined && last.line !== step.run && (last.status ?? 0) !== 0;
    const hanging = guarded ? this.hanging : undefined;
    if (ended !== "") return hanging ?? { patience: "certain", text: ended, mistyped };
    const pending = await firstUnmet(step.until, lab, waitedMs);
    if (pending === "") return obstacle("lagging", await firstUnmet(step.expect, lab));
    if (hanging !== undefined) return hanging;
    const slip = guarded ? this.slip : undefined;
    if (slip !== undefined) return { ...slip, mistyped };
    const mayFail = [...step.until, ...step.expect].some(({ kind }) => kind === "failed" || kind === "output");
    if (guarded && !mayFail && this.runs.length > 0 && this.runs.every(({ status = 0 }) => status !== 0))
      return obstacle("lagging", `The command failed. ${pending}`);
    const isDue = guarded && this.hasActed && (this.hurried || step.slow === 1);
    return obstacle("certain", action.failure) ?? obstacle(isDue ? "awaited" : "unlimited", pending);
  }

  /** What makes the step's text untrue before it is complete. */
  private async changed(): Promise<Obstacle | undefined> {
    return (
      this.notByAction() ??
      (await this.otherLeader()) ??
      obstacle("lagging", await firstUnmet(this.step.holds, this.lab))
    );
  }

  /** A step without an action describes the present, so its text follows the leader while it is read. */
  private async changedAfterward(): Promise<Obstacle | undefined> {
    const { step } = this;
    const changed = this.undeclared([]);
    if (changed !== undefined || step.until.length > 0 || step.after !== "") return changed;
    const leader = await this.otherLeader();
    if (this.step !== step) await this.reveal();
    return leader;
  }

  /** What the action itself changes is never held against the learner, even if the author has not declared it. */
  private notByAction(): Obstacle | undefined {
    const changed = this.undeclared(this.step.changes);
    if (!this.hasActed) this.beganAsExpected = changed === undefined;
    return this.beganAsExpected && !this.lab.transcript.strayed ? undefined : changed;
  }

  /** The runs of the step's command, as it is written. */
  private get runs(): TypedCommand[] {
    return this.lab.transcript.commands.filter(({ line }) => line === this.step.run);
  }

  private get hasActed(): boolean {
    return this.action.pressed || this.runs.length > 0;
  }

  /** The runs of the step's command, with or without a typing mistake. */
  private get attempts(): TypedCommand[] {
    return this.step.run === "" ? [] : this.lab.transcript.attemptsAt(this.step.run);
  }

  /** A typing mistake that the conditions do not notice would leave the learner waiting. */
  private get slip(): Obstacle | undefined {
    const { until, waiting } = this.step;
    const last = this.attempts.at(-1);
    if (last?.status === undefined || this.runs.length > 0) return undefined;
    if (matchedCommands(until, this.lab.transcript.commands).length > 0) return undefined;
    // Without a condition on the command, the line may still have the wanted effect.
    const mayWork = last.status === 0 && !until.some(({ kind }) => isCommandKind(kind));
    // A step whose result takes a while says what it waits for.
    return obstacle(
      !mayWork ? "certain" : waiting === "" ? "lagging" : "awaited",
      "Your command differs slightly from the command of this step. Look for a typing mistake, and run it again.",
    );
  }

  /** After a mistake, a loop may wait forever for what the command should have caused, or the shell for a quote. */
  private get hanging(): Obstacle | undefined {
    const { lab, transcript, state } = this.lab;
    const { run, host, slow } = this.step;
    if (run === "") return undefined;
    const found = (text: string, on: string): Obstacle => ({
      ...{ patience: "hanging", mistyped: true, hangs: on === host },
      text: `${text} Press Ctrl-C in the terminal of ${on}, look for a typing mistake, and run the command again.`,
    });
    if (lab.terminals.awaitsMoreLines(host))
      return found("The shell waits for more input, because a quote, a bracket or a loop is not closed.", host);
    const running = transcript.runningAttemptsAt(run);
    // While messages are held or slowed down, any command takes long.
    if (running.length === 0 || running.some(({ line }) => line === run) || slow > 1 || state.mail.stepping)
      return undefined;
    return found("Your command differs from the command of this step, and is still running.", running.at(-1)!.host);
  }

  /** What the learner ran to complete the step. It can differ from what the step asks for. */
  private get accepted(): TypedCommand[] {
    const { commands } = this.lab.transcript;
    const matched = matchedCommands(this.step.until, commands);
    if (matched.length > 0) return matched;
    const attempts = this.attempts;
    const needsOutput = this.step.until.some(({ kind }) => kind === "output");
    return (attempts.length === 0 && needsOutput ? commands : attempts).slice(-1);
  }

  private undeclared(changes: readonly string[]): Obstacle | undefined {
    const { lesson, expected, state } = this.lab;
    return lesson.guarded ? obstacle("certain", expected.differenceOf(Situation.of(state), changes)) : undefined;
  }

  /** If nothing has been done with the roles yet, the step appears again with the new ones. */
  private async otherLeader(): Promise<Obstacle | undefined> {
    const { lab, step } = this;
    const { leader } = Situation.of(lab.state);
    if (!lab.lesson.guarded || !this.namesRoles || step.changes.includes("leader") || leader === this.leader)
      return undefined;
    if (leader === "")
      return obstacle("lagging", `${this.leader} is no longer the leader, and there is no new one yet.`);
    const isUsed = step.until.length > 0 && (this.action.pressed || lab.transcript.commands.length > 0);
    if (isUsed || step.before !== "" || lab.state.mail.stepping)
      return obstacle(
        "certain",
        `${leader} has become the leader, so the members' roles are not as this step describes.`,
      );
    await this.present();
    return undefined;
  }

  private async reveal(): Promise<void> {
    const { lab, source } = this;
    lab.observe();
    await lab.script("after", source.after, this.step.host);
    if (source.after !== "") lab.expected = Situation.of(lab.state);
    if (this.namesNumbers) await lab.awaitReports();
    lab.observe();
    await remember(source.result.remember, lab, this.step.host);
    const { display: before, prediction } = this.view;
    const result = lab.substitute(source.result.display);
    // A selection or a highlight belongs to its view.
    const { terminal, show } = before;
    const keepsView = result.view === undefined || result.view === before.view;
    const kept = keepsView ? before : { ...(terminal && { terminal }), ...(show && { show }) };
    const { accepted } = this;
    // The terminal that has the result stays in front, unless the step shows another on purpose.
    const used = (this.step.display.terminal ?? this.step.host) === this.step.host ? accepted.at(-1)?.host : undefined;
    const choices = prediction?.choices.map((choice, at) => ({
      ...choice,
      explanation: lab.substitute(source.prediction!.choices[at]!.explanation),
    }));
    this.update({
      ...{ phase: "done", acting: false, slow: false, why: lab.substitute(source.why) },
      ran: accepted.map(({ line }) => line),
      display: { ...kept, ...(used && { terminal: used }), ...result },
      prediction: prediction && { ...prediction, choices: choices! },
    });
  }

  /** Resolves when there is no obstacle, and shows each one meanwhile. */
  private async poll(find: (waitedMs: number) => Promise<Obstacle | undefined>): Promise<void> {
    const { clock } = this.lab;
    const startedAt = clock.monotonic();
    let current = {
      patience: LEARNERS_TURN.patience,
      since: startedAt,
      awaited: this.lab.deadline(PATIENCE_MS.awaited),
    };
    for (;;) {
      const now = clock.monotonic();
      const found = await find(now - startedAt);
      const { patience, text: pending } = found ?? LEARNERS_TURN;
      if (patience !== current.patience)
        current = { patience, since: now, awaited: this.lab.deadline(PATIENCE_MS.awaited) };
      const hasLasted =
        patience === "awaited" ? current.awaited.hasPassed() : now - current.since >= PATIENCE_MS[patience];
      const difference = hasLasted ? pending : "";
      const mistyped = hasLasted && found?.mistyped === true;
      const shown = { pending, difference, mistyped, hangs: hasLasted && found?.hangs === true };
      if (!isDeepStrictEqual({ ...this.view, ...shown }, this.view)) this.update(shown);
      if (found === undefined) return;
      const pauseMs = PAUSE_FACTOR * (clock.monotonic() - now);
      await this.lab.pause(Math.min(PAUSE_MS.most, Math.max(PAUSE_MS.least, pauseMs)));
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
