/** Opens a member's data directory, and predicts whether etcd starts on it. */

// A data directory, and what etcd does with it.
export { type DataDirectories, openDataDirectories } from "./open.ts";
export { Observer } from "./observe.ts";
export { Membership } from "./membership.ts";
export { type DamageId, type Directory, type Fault, predictStart } from "./startup.ts";

// Its WAL.
export { WalReader } from "./wal-reader.ts";
export { type EntryRun, lastIndexOf, type LogPosition, type Overwrite, termAt } from "./wal-runs.ts";
export { restorePoint, scanWal } from "./wal-scan.ts";
export { beganAfter, hasEntry, lineageOf, requestsOf } from "./lineage.ts";
export {
  canWrite,
  changesAlarms,
  changesAuth,
  expectedRevision,
  fingerprint,
  isUnknown,
  isWrite,
  type KeySpan,
  leaseIdOf,
  type Operations,
  operationsOf,
  requestOf,
  spans,
} from "./requests.ts";
