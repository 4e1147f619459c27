/** What the checks of a backup and of a running cluster have in common. */
export { controlPlaneExpiry, Expiries, summarize } from "./expiry.ts";
export { argument, limitText, nameOf, objectText, percent } from "./format.ts";
export { endOfSupport, knownBugs } from "./known-bugs.ts";
export { BUMP_FLAGS, firstWithBump, restoreTool, REVISION_BUMP } from "./restore.ts";
export { bySeverity, findingsOf, notChecked, type Result } from "./result.ts";
export {
  BYTES_MIN,
  DAY_MS,
  DEFAULT_QUOTA,
  FRAGMENTATION_THRESHOLD,
  GIB,
  HOUR_MS,
  isFragmented,
  MEMBERS_MAX,
  MEMBERS_THRESHOLD,
  MIB,
  QUOTA_ERROR,
  QUOTA_THRESHOLD,
  QUOTA_WARNING,
} from "./thresholds.ts";
export { isUnavailable, type Unavailable } from "./unavailable.ts";
