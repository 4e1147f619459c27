/**
 * The interface through which a node reads its stable state. The driver writes that state as each Ready directs (etcd
 * raft, storage.go).
 */
import type { ConfState, Entry, HardState, Snapshot } from "../../base/proto/gen/raftpb.ts";

/**
 * The stable log, hard state and snapshot. All reads are synchronous, because the recent part of the log is in memory.
 * Any error other than the documented ones is fatal to the node.
 */
export interface RaftStorage {
  /** Hard state (undefined: none saved yet) and membership as of the latest snapshot. Read once, at the start. */
  initialState(): { readonly hardState: HardState | undefined; readonly confState: ConfState };
  /**
   * The entries in [lo, hi), limited to `maxSize` encoded bytes but always at least one. The returned array must not
   * change later, and neither side may modify the entries.
   * @throws RaftError "raft.compacted" if `lo` is compacted; "raft.unavailable" if there are no entries
   */
  entries(lo: number, hi: number, maxSize: number): Entry[];
  /**
   * Term of entry `index` in [firstIndex-1, lastIndex]; that of firstIndex-1 is kept to match logs.
   * @throws RaftError "raft.compacted", "raft.unavailable"
   */
  term(index: number): number;
  /** First index that `entries` may give; older ones are in the snapshot. */
  firstIndex(): number;
  lastIndex(): number;
  /**
   * The latest snapshot, to be sent to a follower that is too far behind.
   * @throws RaftError "raft.snapshot_temporarily_unavailable" if the node should retry later
   */
  snapshot(): Snapshot;
}
