/** A member's space quota, from the configuration that it logged at its start. */
import type { MemberConfiguration } from "../../../core/contract/members/page.ts";

const DEFAULT_QUOTA_BYTES = 2 * 1024 ** 3;

/** @returns bytes; null if the quota is disabled, or the member did not log it */
export function quotaOf(effective: MemberConfiguration["effective"]): number | null {
  const bytes = Number(effective.find(([name]) => name === "quota-backend-bytes")?.[1]);
  if (bytes === 0) return DEFAULT_QUOTA_BYTES;
  return bytes > 0 ? bytes : null;
}
