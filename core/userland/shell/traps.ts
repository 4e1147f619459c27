/** The points at which a shell handles signals and failures (`set -e`, ERR) and yields to other tasks. */
import type { PipelineNode } from "unbash";
import { ShellExit, FatalSignal } from "./control-flow.ts";
import type { Evaluator } from "./evaluator.ts";

let turns = 0;

/** Others get their turn now and then, and signals are heeded. */
export function yieldAndHandleSignals(run: Evaluator): Promise<void> | undefined {
  const { process } = run.shell;
  if (process.signal.aborted) return signalled(run);
  if (process.stoppedBy !== undefined) return process.continued()?.then(() => yieldAndHandleSignals(run));
  // the clock costs as much as a small command
  if ((++turns & 15) !== 0) return undefined;
  return process.turn()?.then(() => (process.signal.aborted ? signalled(run) : undefined));
}

/** `set -e` and ERR: of a block only what fails in it counts, and that has been looked at. */
export async function handleFailure(run: Evaluator, node: PipelineNode): Promise<void> {
  const { shell } = run;
  if (shell.status === 0 || shell.unminded > 0) return;
  const kind = node.type === "Redirected" ? node.command.type : node.type;
  if (!["Command", "Pipeline", "Subshell", "TestCommand", "ArithmeticCommand"].includes(kind) && run.unopened !== node)
    return;
  const { status } = shell;
  const action = shell.traps.get("ERR");
  if (
    action !== undefined &&
    action !== "" &&
    !shell.inErrorTrap &&
    (shell.calls.length === 0 || shell.options.has("errtrace"))
  ) {
    // for $LINENO: what failed in a copy of the shell has not moved this one
    if (node.type === "Pipeline") shell.at = node.commands.at(-1)!.pos;
    else if (kind === "Subshell") shell.at = node.end - 1;
    shell.inErrorTrap = true;
    await trap(run, action).finally(() => (shell.inErrorTrap = false));
    shell.status = status;
  }
  if (shell.options.has("errexit")) throw new ShellExit(status);
}

/** $BASH_COMMAND stays what it was. */
export async function trap(run: Evaluator, action: string): Promise<void> {
  const { shell } = run;
  const { command } = shell;
  shell.trapped++;
  try {
    await run.runText({ text: action, line: shell.line });
  } finally {
    shell.trapped--;
    shell.command = command;
  }
}

async function signalled(run: Evaluator): Promise<void> {
  const { process, traps } = run.shell;
  const signal = String(process.signal.reason).replace(/^SIG/, "");
  const action = signal === "KILL" ? undefined : traps.get(signal);
  if (action === undefined) throw new FatalSignal(signal);
  process.goOn();
  const { status } = run.shell;
  if (action !== "") await trap(run, action);
  run.shell.status = status;
}
