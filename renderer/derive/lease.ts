/** The remaining TTL of a lease, extrapolated from the leader's last report. */
import type { LeaseFact } from "../../core/contract/watching/state.ts";

/** @returns milliseconds, at least 0; -1 if no leader is counting down */
export function remainingTtlMs(lease: LeaseFact, reportedAt: number, now: number): number {
  if (lease.leftMs < 0) return -1;
  return Math.max(0, lease.leftMs - Math.max(0, now - reportedAt));
}
