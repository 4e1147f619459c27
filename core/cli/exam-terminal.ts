/** The terminal of an exam between its tasks: messages, and a question that holds them back until it is answered. */
import type { Keyboard } from "./keyboard.ts";
import { stageLine } from "./stage-line.ts";

export class ExamTerminal {
  private readonly closed = new AbortController();
  private question: Promise<void> | undefined;
  private held = "";

  /**
   * @param keyboard undefined if a solution is run
   * @param isQuiet standard output is for the result only
   * @param signal withdraws an open question
   */
  constructor(
    readonly keyboard: Keyboard | undefined,
    private readonly isQuiet: boolean,
    private readonly signal: AbortSignal,
  ) {}

  /** Replaces the exit on Ctrl-C. */
  set onInterrupt(listener: () => void) {
    if (this.keyboard !== undefined) this.keyboard.onInterrupt = listener;
  }

  say(text: string): void {
    if (this.isQuiet) return;
    if (this.question === undefined) process.stdout.write(text);
    else this.held += text;
  }

  stage(text: string): void {
    this.say(stageLine(text));
  }

  ask(question: string, onYes: () => void): void {
    const withdrawn = AbortSignal.any([this.signal, this.closed.signal]);
    this.question = this.keyboard?.confirm(question, withdrawn).then((isYes) => {
      this.question = undefined;
      if (isYes) onYes();
      else this.say(this.held);
      this.held = "";
    });
  }

  /** Resolves when no question is open. */
  async answered(): Promise<void> {
    while (this.question !== undefined) await this.question;
  }

  /** Withdraws an open question. */
  close(): Promise<void> {
    this.closed.abort();
    return this.answered();
  }
}
