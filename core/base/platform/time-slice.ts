/**
 * Cooperative scheduling. The UI backend, hosts and terminals share one thread, so code that may run for long without
 * waiting must yield here periodically.
 */

const TURN_MS = 10;
let since: number | undefined;

/** @returns a promise to await if the time slice is used up; otherwise undefined */
export function yieldIfDue(): Promise<void> | undefined {
  if (since === undefined) {
    // the time slice runs from here until the event loop turns
    since = performance.now();
    setImmediate(() => (since = undefined));
  }
  return performance.now() - since < TURN_MS ? undefined : new Promise((resolve) => setImmediate(resolve));
}
