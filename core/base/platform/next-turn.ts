/** Yields to the event loop, so that Raft ticks and client requests continue between the parts of a long task. */
export function nextTurn(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve));
}
