/** A lab's window, hosts and terminals share one thread. Whoever may work without end and without waiting asks here now and then. */

const TURN_MS = 10;
let since: number | undefined;

/** @returns what to wait for where others have not had their turn for a while; else undefined */
export function othersTurn(): Promise<void> | undefined {
  if (since === undefined) {
    // it counts from here until the others have had theirs
    since = performance.now();
    setImmediate(() => (since = undefined));
  }
  return performance.now() - since < TURN_MS ? undefined : new Promise((resolve) => setImmediate(resolve));
}
