/**
 * Spreads out lease expiries after a leader change, when many leases have the same remaining TTL and would expire
 * faster than they can be revoked. Leases beyond 3/4 of the revocation rate in any second are extended (etcd
 * server/lease/lessor.go, Promote).
 */
import type { Lease } from "./lease.ts";

const REVOKED_PER_SECOND = 1000;
const EXPIRING_PER_SECOND = (3 * REVOKED_PER_SECOND) / 4;

/** Extends the excess leases. All leases must have just been refreshed with `extendMs`. */
export function spreadExpiries(leases: Lease[], nowMs: number, extendMs: number): void {
  if (leases.length < REVOKED_PER_SECOND) return;
  leases.sort((a, b) => a.expiresAtMs - b.expiresAtMs);
  let windowStartMs = leases[0]!.leftMs(nowMs);
  let windowEndMs = windowStartMs + 1000;
  let expiring = 0;
  for (const lease of leases) {
    const leftMs = lease.leftMs(nowMs);
    if (leftMs > windowEndMs) {
      windowStartMs = leftMs;
      windowEndMs = windowStartMs + 1000;
      expiring = 1;
      continue;
    }
    expiring++;
    if (expiring <= EXPIRING_PER_SECOND) continue;
    const delayMs = 1000 * (expiring / EXPIRING_PER_SECOND) - (leftMs - windowStartMs);
    windowEndMs = windowStartMs + delayMs;
    lease.refresh(nowMs, extendMs + delayMs);
  }
}
