/**
 * Waiting for a state, for harnesses that also run outside Vitest, and for waits that an error must end at once. Where
 * an assertion can be repeated until it passes, use `expect.poll`.
 */
import { setTimeout as sleep } from "node:timers/promises";

interface Patience {
  readonly timeoutMs: number;
  /** the pause between two attempts; default: 50 */
  readonly intervalMs?: number;
}

/** An attempt returns false or undefined to be repeated. Its errors end the wait. */
type Attempt<T> = () => T | false | undefined | Promise<T | false | undefined>;

/** @returns the first result, or undefined if an attempt ends without one after the deadline */
export async function within<T>(attempt: Attempt<T>, { timeoutMs, intervalMs = 50 }: Patience): Promise<T | undefined> {
  for (const deadline = performance.now() + timeoutMs; ; await sleep(intervalMs)) {
    const result = await attempt();
    if (result !== false && result !== undefined) return result;
    if (performance.now() > deadline) return undefined;
  }
}

/** Like `within`. @throws an Error with the message that `failure` returns at the deadline */
export async function waitUntil<T>(attempt: Attempt<T>, failure: () => string, patience: Patience): Promise<T> {
  const result = await within(attempt, patience);
  if (result === undefined) throw new Error(failure());
  return result;
}
