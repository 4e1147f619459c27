/**
 * Raft consensus as a pure state machine that behaves like etcd raft. A driver runs one node as follows:
 *
 * 1. Create a `RawNode` from a `RaftConfig`.
 * 2. Call `tick()` on a timer, `step(message)` for each message, and `propose(data)` or `readIndex(context)` for each
 *    request.
 * 3. While `hasReady()`, take `ready()` and process it:
 *    - Make `hardState`, `entries` and `snapshot` durable, and add them to `storage`.
 *    - Send `messages`. A leader may do so before the write; all other nodes must wait for it.
 *    - Apply `snapshot` and `committedEntries`. Call `applyConfChange` for each configuration change among them (see
 *      `decodeConfChange`).
 *    - Serve the reads in `readStates` once their index is applied.
 *    - Call `advance()`.
 *
 * The driver must keep two ordering rules:
 *
 * - Step a MsgSnap only after all committed entries from earlier Readys are applied. Raft adopts the snapshot's
 *   membership immediately, and an older change applied afterward would undo it.
 * - With asynchronous writes, send MsgVote only after the candidate's own write is durable (`votesAfterAppend`).
 *
 * With `asyncStorageWrites`, writes and applies are messages to APPEND_THREAD and APPLY_THREAD. Each thread processes
 * its messages in order and then delivers their `responses` (to this node with `step`). `advance` is not called.
 *
 * Expected errors are RaftErrors, with a `code` and etcd's message. An InvariantError means that continuing could lose
 * data, so the member must stop.
 */
export {
  APPEND_THREAD,
  APPLY_THREAD,
  isEmptySnapshot,
  isStorageThread,
  NONE,
  type AnyConfChange,
  type BootstrapPeer,
  type RaftConfig,
  type ReadOnlyOption,
  type ReadState,
  type Ready,
  type Role,
  type SoftState,
} from "./types.ts";
export { InvariantError, RaftError, type RaftErrorCode } from "./errors.ts";
export type { LogLevel, RaftLogger } from "./logger.ts";
export type { RaftStorage } from "./storage.ts";
export { MemoryStorage } from "./memory-storage.ts";
export { RawNode } from "./raw-node.ts";
export { votesAfterAppend } from "./vote-requests.ts";
export type { BasicStatus, ProgressStatus, Status } from "./status.ts";
export type { Progress, ProgressState } from "./progress.ts";
export type { Configuration } from "./tracker.ts";
export { IdSet } from "./id-set.ts";
export { asConfChangeV2, decodeConfChange, parseConfChanges } from "./conf-change.ts";
export {
  describeConfiguration,
  describeEntries,
  describeEntry,
  describeMessage,
  describeProgress,
  describeReady,
  type EntryFormatter,
} from "./format.ts";
