/**
 * The event loop under a simulation. What members ask of `setImmediate` becomes an event of the timeline, so that it has its place in
 * simulated time; the simulator itself goes on with node's own when everything that was ready to run has run.
 */
import type { Timeline } from "./timeline.ts";

const nodeImmediate = globalThis.setImmediate;

/** Everything that can run without time going by has run. */
export function settle(): Promise<void> {
  return new Promise((resolve) => void nodeImmediate(resolve));
}

/** From now on this process belongs to one simulation at a time. @param turnMs how long a turn of the event loop takes */
export function takeOver(timeline: Timeline, turnMs: () => number): void {
  const planned = (run: (...given: unknown[]) => void, ...given: unknown[]): unknown => {
    timeline.after(turnMs(), () => run(...given));
    return undefined;
  };
  globalThis.setImmediate = planned as unknown as typeof setImmediate;
}
