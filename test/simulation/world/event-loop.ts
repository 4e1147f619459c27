/**
 * The event loop of a simulation. A member's `setImmediate` callback becomes an event in simulated time. The simulator
 * itself uses Node's `setImmediate` to wait until all ready work has run.
 */
import type { Timeline } from "./timeline.ts";

const nodeImmediate = globalThis.setImmediate;

/** Resolves when everything that can run without advancing time has run. */
export function settle(): Promise<void> {
  return new Promise((resolve) => void nodeImmediate(resolve));
}

/**
 * Replaces the global `setImmediate`, so a process runs one simulation at a time. @param turnMs the duration of one
 * event loop turn
 */
export function takeOver(timeline: Timeline, turnMs: () => number): void {
  const planned = (run: (...given: unknown[]) => void, ...given: unknown[]): unknown => {
    timeline.after(turnMs(), () => run(...given));
    return undefined;
  };
  globalThis.setImmediate = planned as unknown as typeof setImmediate;
}
