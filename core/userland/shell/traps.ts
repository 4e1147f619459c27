/** The points at which a shell handles signals and failures (`set -e`, ERR) and yields to other tasks. */
import type { PipelineNode } from "unbash";
import { ShellExit, FatalSignal } from "./control-flow.ts";
import type { Evaluator } from "./evaluator.ts";

let turns = 0;

/** Periodically yields to the event loop and handles pending signals. */
export function yieldAndHandleSignals(run: Evaluator): Promise<void> | undefined {
  const { process } = run.shell;
  if (process.signal.aborted) return signalled(run);
  if (process.stoppedBy !== undefined) return process.continued()?.then(() => yieldAndHandleSignals(run));
  // reading the clock costs as much as a small command
  if ((++turns & 15) !== 0) return undefined;
  return process.turn()?.then(() => (process.signal.aborted ? signalled(run) : undefined));
}

/** `set -e` and ERR. A compound command is skipped, because failures inside it have already been handled. */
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
    // for $LINENO: a failure in a subshell has not updated this shell's position
    if (node.type === "Pipeline") shell.at = node.commands.at(-1)!.pos;
    else if (kind === "Subshell") shell.at = node.end - 1;
    shell.inErrorTrap = true;
    await trap(run, action).finally(() => (shell.inErrorTrap = false));
    shell.status = status;
  }
  if (shell.options.has("errexit")) throw new ShellExit(status);
}

/** Runs a trap without changing $BASH_COMMAND. */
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
