/**
 * Types and commands for the snapshot files on a lab's hosts: their contents, and the differences between two of them.
 */
import type { Damage } from "./damage.ts";

/**
 * file: written by `etcdctl snapshot save`, or a copy of a database. database: a member's own `member/snap/db`, or one
 * received from its leader. raft: a `.snap` file, which has the membership but no keys.
 */
export type SnapshotKind = "file" | "database" | "raft";

/** The status of a database, as `etcdutl snapshot status` prints it. */
export interface SnapshotReport {
  /** CRC-32C over all buckets, in hex without leading zeros; "" if not computed */
  readonly hash: string;
  readonly revision: number;
  readonly keys: number;
  /** bytes of pages in use, as etcdutl counts them */
  readonly size: number;
  /** storage version; "" before 3.6 */
  readonly version: string;
  /** the Raft term and index of its last applied entry */
  readonly term: number;
  readonly index: number;
  /** member names; a member without a name is listed by its ID */
  readonly members: readonly string[];
}

export interface SnapshotView {
  readonly host: string;
  /** path on the host */
  readonly path: string;
  readonly kind: SnapshotKind;
  readonly bytes: number;
  /** modification time, wall ms */
  readonly at: number;
  /**
   * waiting: not read yet. checking: being read. live: a running member writes to it, so it is read only on request.
   */
  readonly state: "waiting" | "checking" | "sound" | "damaged" | "live";
  /** status of the SHA-256 that etcdctl appends; a copy of a database has none */
  readonly digest: "right" | "wrong" | "none" | "unread";
  readonly report: SnapshotReport | null;
  readonly damage: Damage | null;
}

/** One side of a comparison: a file, or the live cluster if host and path are "". */
export interface SnapshotSide {
  readonly host: string;
  readonly path: string;
}

export type DifferenceKind = "added" | "changed" | "removed";

/** A cached comparison. The counts cover all keys, and `rows` only those that can be fetched. */
export interface SnapshotDiff {
  readonly id: string;
  readonly from: SnapshotSide;
  readonly to: SnapshotSide;
  readonly fromRevision: number;
  readonly toRevision: number;
  readonly added: number;
  readonly changed: number;
  readonly removed: number;
  readonly same: number;
  /** number of available rows, of all kinds */
  readonly rows: number;
  /** wall ms */
  readonly at: number;
}

/** One key that differs. A side without the key has revision 0 and size -1. */
export interface DifferenceRow {
  readonly kind: DifferenceKind;
  /** base64 */
  readonly key: string;
  readonly fromRevision: number;
  readonly toRevision: number;
  readonly fromBytes: number;
  readonly toBytes: number;
}

/** The value on one side, base64; null if that side does not have the key. */
export type SideValue = string | null;

/** Maximum rows kept for a comparison. A larger one is counted in full, but its rows are truncated. */
export const DIFF_ROWS_MAX = 250_000;

export interface SnapshotCommands {
  /** Searches the hosts' files now. */
  "snapshots.list": { args: Record<string, never>; reply: { snapshots: readonly SnapshotView[]; searched: boolean } };
  /** Reads one file now, even a member's live database. */
  "snapshots.inspect": { args: SnapshotSide; reply: { snapshot: SnapshotView } };
  /** Runs `etcdctl snapshot save PATH` on that host, unless PATH exists. The reply has the path as it is listed. */
  "snapshots.save": { args: SnapshotSide; reply: { output: string; path: string } };
  /** Returns the command line that restores this host's member from the file, for the terminal. */
  "snapshots.restore": { args: SnapshotSide; reply: { command: string } };
  "snapshots.diff": { args: { from: SnapshotSide; to: SnapshotSide }; reply: { diff: SnapshotDiff } };
  /** Rows of the given kinds, in key order. */
  "snapshots.rows": {
    args: { id: string; kinds: readonly DifferenceKind[]; from: number; limit: number };
    reply: { rows: readonly DifferenceRow[]; total: number };
  };
  /** `yaml`: for a Kubernetes object, both sides as text; "" for a side without the key */
  "snapshots.values": {
    args: { id: string; key: string };
    reply: { from: SideValue; to: SideValue; yaml?: { readonly from: string; readonly to: string } };
  };
}
