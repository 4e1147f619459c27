/** Runs a script in a lab's shell without the UI, for `quorum-lab sh`. */
import { commandsOf, readSource } from "./shell/syntax.ts";
import { ShellSession, type ShellSessionOptions } from "./shell-session.ts";

/** How long to wait for output that the script still sends through another process. */
const LAST_WORDS_MS = 200;
const SYNTAX_ERROR = 2;

export interface ScriptOptions extends Omit<ShellSessionOptions, "interactive"> {
  /** Called after each command with the line on which it ended, which may be inside a loop or a `case`. */
  readonly onLine?: (line: number) => void;
}

/**
 * Runs `script` command by command, like a shell, and returns the last command's exit code. Stops on `exit`, on a
 * failure under `set -e` or `set -u`, and when `signal` aborts (130).
 */
export async function runScript(script: string, options: ScriptOptions, signal: AbortSignal): Promise<number> {
  const session = new ShellSession({ ...options, interactive: false });
  try {
    const lines = script.split(/\r?\n/);
    let read = 0;
    for (const command of commandsOf(script)) {
      const own = command.split("\n");
      const first = Math.max(read, lines.indexOf(own[0]!, read));
      read = first + own.length;
      const shell = session.state;
      const status = await session.run(command, signal, first + 1);
      // after a syntax error, the shell is still at an earlier command
      options.onLine?.(Math.min(read, Math.max(first + 1, shell?.line ?? 0)));
      if (session.ended || signal.aborted) break;
      // a pasted page has prose between its commands, so a syntax error is fatal only under `set -e`
      if (
        status === SYNTAX_ERROR &&
        session.state?.options.has("errexit") === true &&
        readSource(command).kind !== "whole"
      )
        break;
    }
    if (signal.aborted) return session.status;
    const status = await session.finish();
    await session.settled(LAST_WORDS_MS);
    return status;
  } finally {
    await session.close();
  }
}
