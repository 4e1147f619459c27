/** Pauses and retries on the clock of a drill. */
import type { Clock } from "../../base/platform/clock.ts";
import { Deadline } from "./deadline.ts";

const RETRY_MS = 200;
const RETRIES_MS = 30_000;

export function pause(clock: Clock, ms: number): Promise<void> {
  return new Promise((resolve) => clock.after(ms, resolve));
}

/**
 * Retries, because a setup on a busy computer runs into elections and timeouts.
 * @param isFinal whether an error would only be repeated
 * @throws the last error of `request`
 */
export async function withRetries<T>(
  clock: Clock,
  signal: AbortSignal,
  request: () => Promise<T>,
  isFinal: (error: Error) => boolean = () => false,
): Promise<T> {
  const deadline = new Deadline(clock, RETRIES_MS);
  for (;;) {
    try {
      return await request();
    } catch (error) {
      if (signal.aborted || isFinal(error as Error) || deadline.hasPassed()) throw error;
      await pause(clock, RETRY_MS);
    }
  }
}
