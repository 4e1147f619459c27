/** Waits for a file that another program has locked, as etcd's programs do. */
import type { Clock } from "./clock.ts";
import { DiskError } from "./disk.ts";

/** Each attempt may start a process (platform/node/file-lock.ts). */
const RETRY_MS = 100;

export interface LockWaitOptions {
  readonly clock: Clock;
  /** aborts the wait, which then rejects with the signal's reason */
  readonly signal?: AbortSignal | undefined;
  /** After this long, the attempt's error is rethrown. The default is to wait forever. */
  readonly limitMs?: number;
  /** called once, when the wait has lasted `afterMs` */
  readonly late?: { readonly afterMs: number; report(waitedMs: number): void };
}

/** @param attempt fails with EWOULDBLOCK while another process holds the lock; any other error is rethrown */
export async function untilUnlocked<T>(
  attempt: () => Promise<T>,
  { clock, signal, late, limitMs = Number.POSITIVE_INFINITY }: LockWaitOptions,
): Promise<T> {
  const begun = clock.monotonic();
  for (let reported = false; ;) {
    signal?.throwIfAborted();
    try {
      return await attempt();
    } catch (error) {
      if (!(error instanceof DiskError) || error.code !== "EWOULDBLOCK" || clock.monotonic() - begun >= limitMs)
        throw error;
    }
    const waited = clock.monotonic() - begun;
    if (late !== undefined && !reported && waited >= late.afterMs) {
      reported = true;
      late.report(waited);
    }
    await new Promise<void>((resolve) => void clock.after(RETRY_MS, resolve));
  }
}
