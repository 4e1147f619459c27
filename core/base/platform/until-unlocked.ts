/** Waiting for a file that another program has locked, as etcd's programs do. */
import type { Clock } from "./clock.ts";
import { DiskError } from "./disk.ts";

/** Each try may cost a process (platform/node/file-lock.ts). */
const RETRY_MS = 100;

export interface Waiting {
  readonly clock: Clock;
  /** ends the waiting, which then rejects with the signal's reason */
  readonly signal?: AbortSignal | undefined;
  /** After so long the attempt's failure is passed on; default: never. */
  readonly limitMs?: number;
  /** is told once, when the waiting has taken this many ms */
  readonly late?: { readonly afterMs: number; tell(waitedMs: number): void };
}

/** @param attempt fails with EWOULDBLOCK while somebody else has the lock; everything else that it throws is passed on */
export async function untilUnlocked<T>(
  attempt: () => Promise<T>,
  { clock, signal, late, limitMs = Number.POSITIVE_INFINITY }: Waiting,
): Promise<T> {
  const begun = clock.monotonic();
  for (let told = false; ;) {
    signal?.throwIfAborted();
    try {
      return await attempt();
    } catch (error) {
      if (!(error instanceof DiskError) || error.code !== "EWOULDBLOCK" || clock.monotonic() - begun >= limitMs)
        throw error;
    }
    const waited = clock.monotonic() - begun;
    if (late !== undefined && !told && waited >= late.afterMs) {
      told = true;
      late.tell(waited);
    }
    await new Promise<void>((resolve) => void clock.after(RETRY_MS, resolve));
  }
}
