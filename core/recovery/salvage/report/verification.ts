/** What no checksum and no second copy has confirmed. A result with any of it is not called exact. */
import type { Recovery } from "../recover.ts";

/** The records after the replay's start were written again from the WAL, which has checksums. */
export function unverifiedValues({ plan: { base, start } }: Recovery): number {
  return base?.tree.unverified.filter((revision) => revision <= start.revision).length ?? 0;
}

export function isUnverified({ plan: { base }, buckets }: Recovery, kind: "auth" | "leases"): boolean {
  const { state, repairedFrom } = buckets[kind];
  return state === "unverified" && (repairedFrom !== undefined || base?.database.digest !== "valid");
}

export function isVerified(recovery: Recovery): boolean {
  return unverifiedValues(recovery) === 0 && !isUnverified(recovery, "auth") && !isUnverified(recovery, "leases");
}
