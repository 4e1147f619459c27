/**
 * Flow control for terminal output. Without it, `yes` would run minutes ahead of the UI, and Ctrl-C would appear to do
 * nothing.
 */

/** What a window draws in a millisecond on a slow machine, in characters; a new line costs it as much as many. */
const CHARACTERS_A_MS = 1500;
const LINE_COST = 30;
/** So far a program may be ahead: ordinary output never waits. */
const AHEAD_MS = 200;

export class TerminalFlowControl {
  /** when the window will have drawn all */
  private doneAt = 0;

  took(text: string): void {
    let lines = 0;
    for (let at = text.indexOf("\n"); at >= 0; at = text.indexOf("\n", at + 1)) lines++;
    this.doneAt = Math.max(this.doneAt, performance.now()) + (text.length + lines * LINE_COST) / CHARACTERS_A_MS;
  }

  /** @returns undefined: more may come at once */
  drained(): Promise<void> | undefined {
    const wait = this.doneAt - performance.now() - AHEAD_MS;
    return wait <= 0 ? undefined : new Promise((resolve) => setTimeout(resolve, wait));
  }
}
