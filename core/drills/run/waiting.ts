/** Pauses and retries on the clock of a drill. */
import type { Clock } from "../../base/platform/clock.ts";

const TRIES_MAX = 20;
const RETRY_MS = 300;

export function pause(clock: Clock, ms: number): Promise<void> {
  return new Promise((resolve) => clock.after(ms, resolve));
}

/** Retries, because a setup on a busy computer runs into elections and timeouts. @throws the last error of `request` */
export async function withRetries<T>(clock: Clock, request: () => Promise<T>): Promise<T> {
  for (let tries = 1; ; tries++) {
    try {
      return await request();
    } catch (error) {
      if (tries === TRIES_MAX) throw error;
      await pause(clock, RETRY_MS);
    }
  }
}
