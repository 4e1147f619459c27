/**
 * Decides whether fdatasync runs synchronously or on a thread. A thread keeps the event loop free, but its two context
 * switches cost more time and CPU than syncing a few small writes on a disk with a write-back cache (0.1 to 0.3 ms). So
 * when the member has no other work and recent syncs were fast, the sync runs inline. The first slow one switches back
 * to threads: a stalling disk blocks the loop once, for as long as it would block etcd's Raft loop, which always waits
 * for its fdatasync.
 */

/** Average duration below which a thread is not worthwhile, ms. */
const QUICK_MS = 1;
/** A single sync this long counts as a stall, ms. */
const STALL_MS = 8;
/** Syncs that run on a thread at startup and after a stall, before the average is trusted. */
const PROBATION = 16;
/** weight of the newest sample in the moving average */
const WEIGHT = 1 / 8;
/** Allowance for the two context switches under CPU contention, which are not disk time, ms. */
const HAND_OVER_MS = 0.5;

export class FsyncPolicy {
  private average = 0;
  private left = PROBATION;

  /** Whether the next sync should run inline. */
  get runsInline(): boolean {
    return this.left === 0 && this.average < QUICK_MS;
  }

  /** Records the duration of a sync. */
  took(ms: number, byThread: boolean): void {
    const own = byThread ? Math.max(0, ms - HAND_OVER_MS) : ms;
    if (ms >= STALL_MS) {
      this.left = PROBATION;
      this.average = 0;
      return;
    }
    this.average += (own - this.average) * WEIGHT;
    if (this.left > 0) this.left--;
  }
}
