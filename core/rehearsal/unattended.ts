/** Runs a procedure in a lab, as an operator would follow the runbook, and times each step. */
import type { Clock } from "../base/platform/clock.ts";
import type { StepResult } from "../contract/rehearsal.ts";
import type { Lab } from "../lab/index.ts";
import { withOwnKubectl } from "../userland/programs.ts";
import { runScript } from "../userland/script-runner.ts";
import { CapturingTerminal } from "../userland/terminal.ts";
import { type Action, type Step, WORKSTATION } from "./procedure/step.ts";

const RETRY_MS = 300;
const PROBLEM_CHARS = 300;

export interface UnattendedOptions {
  readonly lab: Lab;
  readonly clock: Clock;
  /** for each step, with its verification */
  readonly timeoutMs: number;
  readonly signal: AbortSignal;
}

/** Stops after the first step that fails. @param onStep is called before each step, and again with its result */
export async function runSteps(
  steps: readonly Step[],
  options: UnattendedOptions,
  onStep: (step: Step, result: StepResult | undefined) => void,
): Promise<StepResult[]> {
  const results: StepResult[] = [];
  for (const step of steps) {
    onStep(step, undefined);
    const began = options.clock.monotonic();
    const problem = await perform(step.actions, step.verify.actions, options);
    const seconds = Math.round((options.clock.monotonic() - began) / 100) / 10;
    results.push({ id: step.id, title: step.title, seconds, problem });
    onStep(step, results.at(-1));
    if (problem !== "") break;
  }
  return results;
}

/** Runs the actions once, and the verification until it succeeds. @returns why it failed, or "" @throws the signal's reason */
export async function perform(
  actions: readonly Action[],
  verify: readonly Action[],
  { lab, clock, timeoutMs, signal }: UnattendedOptions,
): Promise<string> {
  const late = new AbortController();
  const timer = clock.after(timeoutMs, () => late.abort("SIGTERM"));
  const stop = AbortSignal.any([signal, late.signal]);
  let problem = await runActions(lab, actions, stop);
  if (problem === "")
    while (!stop.aborted) {
      const latest = await runActions(lab, verify, stop);
      // The attempt that the timeout interrupts says less than the one before it.
      if (!stop.aborted || problem === "") problem = latest;
      if (latest === "") break;
      await new Promise<void>((resolve) => clock.after(RETRY_MS, resolve));
    }
  timer.cancel();
  signal.throwIfAborted();
  return late.signal.aborted ? `timed out after ${Math.round(timeoutMs / 1000)} s: ${problem}` : problem;
}

async function runActions(lab: Lab, actions: readonly Action[], signal: AbortSignal): Promise<string> {
  const world = withOwnKubectl(lab.world);
  for (const action of actions) {
    const name = action.host === WORKSTATION ? lab.hosts[0]!.name : action.host;
    const terminal = new CapturingTerminal();
    const code = await runScript(`set -e\n${action.commands}`, { world, host: world.host(name)!, terminal }, signal);
    if (code === 0 && !signal.aborted) continue;
    const said = terminal.stderr.toString().trim().split("\n").at(-1)!.slice(0, PROBLEM_CHARS);
    return `a command on ${name} exited with ${code}${said === "" ? "" : `: ${said}`}`;
  }
  return "";
}
