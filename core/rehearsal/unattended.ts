/** Runs a procedure in a lab, as an operator would follow the runbook, and times each step. */
import type { Clock } from "../base/platform/clock.ts";
import type { StepResult } from "../contract/rehearsal/state.ts";
import type { Lab } from "../lab/index.ts";
import { HostShells } from "./host-shells.ts";
import type { Action, Step } from "../recovery/runbook/index.ts";

const RETRY_MS = 300;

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
  const shells = new HostShells(options.lab, options.timeoutMs);
  try {
    for (const step of steps) {
      onStep(step, undefined);
      const began = options.clock.monotonic();
      const problem = await performIn(shells, step.actions, step.verify.actions, options);
      const seconds = Math.round((options.clock.monotonic() - began) / 100) / 10;
      results.push({ id: step.id, title: step.title, seconds, problem });
      onStep(step, results.at(-1));
      if (problem !== "") break;
    }
  } finally {
    await shells.close();
  }
  return results;
}

/** Runs the actions once, and the verification until it succeeds. @returns why it failed, or "" @throws the signal's reason */
export async function perform(
  actions: readonly Action[],
  verify: readonly Action[],
  options: UnattendedOptions,
): Promise<string> {
  const shells = new HostShells(options.lab, options.timeoutMs);
  return performIn(shells, actions, verify, options).finally(() => shells.close());
}

async function performIn(
  shells: HostShells,
  actions: readonly Action[],
  verify: readonly Action[],
  { clock, timeoutMs, signal }: UnattendedOptions,
): Promise<string> {
  const late = new AbortController();
  const timer = clock.after(timeoutMs, () => late.abort("SIGTERM"));
  const stop = AbortSignal.any([signal, late.signal]);
  let problem = await shells.run(actions, stop);
  if (problem === "")
    while (!stop.aborted) {
      const latest = await shells.run(verify, stop);
      // The attempt that the timeout interrupts says less than the one before it.
      if (!stop.aborted || problem === "") problem = latest;
      if (latest === "") break;
      await new Promise<void>((resolve) => clock.after(RETRY_MS, resolve));
    }
  timer.cancel();
  signal.throwIfAborted();
  return late.signal.aborted ? `timed out after ${Math.round(timeoutMs / 1000)} s: ${problem}` : problem;
}
