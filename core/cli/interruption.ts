/** Ctrl-C during synchronous work. */
import { setImmediate } from "node:timers/promises";

/** Lets the handler of a signal that has arrived run. The event loop may already have polled in its current turn. */
export async function isInterrupted(signal: AbortSignal): Promise<boolean> {
  await setImmediate();
  await setImmediate();
  return signal.aborted;
}
