/**
 * Flow control for terminal output. Without it, `yes` would run minutes ahead of the UI, and Ctrl-C would appear to do
 * nothing.
 */

/** The characters that the UI draws per millisecond on a slow computer. A newline costs as much as many characters. */
const CHARACTERS_A_MS = 1500;
const LINE_COST = 30;
/** How far a program may run ahead of the UI, so that ordinary output never waits. */
const AHEAD_MS = 200;

export class TerminalFlowControl {
  /** when the UI will have drawn all output */
  private doneAt = 0;

  took(text: string): void {
    let lines = 0;
    for (let at = text.indexOf("\n"); at >= 0; at = text.indexOf("\n", at + 1)) lines++;
    this.doneAt = Math.max(this.doneAt, performance.now()) + (text.length + lines * LINE_COST) / CHARACTERS_A_MS;
  }

  /** @returns undefined if more can be written immediately */
  drained(): Promise<void> | undefined {
    const wait = this.doneAt - performance.now() - AHEAD_MS;
    return wait <= 0 ? undefined : new Promise((resolve) => setTimeout(resolve, wait));
  }
}
