/** The snapshot files on a lab's hosts: their contents, and the differences between two of them. */
import * as v from "valibot";
import { finite, listUpTo } from "../../base/schema/fields.ts";
import { FEW, keyedList, MANY } from "../../base/schema/recorded.ts";
import type { Infer } from "../../base/schema/validate.ts";
import { damage } from "./damage.ts";

/**
 * file: written by `etcdctl snapshot save`, or a copy of a database. database: a member's own `member/snap/db`, or one
 * received from its leader. raft: a `.snap` file, which has the membership but no keys.
 */
const snapshotKind = v.picklist(["file", "database", "raft"]);
export type SnapshotKind = Infer<typeof snapshotKind>;

/** The status of a database, as `etcdutl snapshot status` prints it. */
const snapshotReport = v.object({
  /** CRC-32C over all buckets, in hex without leading zeros; "" if not computed */
  hash: v.string(),
  revision: finite,
  keys: finite,
  /** bytes of pages in use, as etcdutl counts them */
  size: finite,
  /** storage version; "" before 3.6 */
  version: v.string(),
  /** the Raft term and index of its last applied entry */
  term: finite,
  index: finite,
  /** member names; a member without a name is listed by its ID */
  members: listUpTo(v.string(), FEW),
});
export type SnapshotReport = Infer<typeof snapshotReport>;

const snapshotView = v.object({
  host: v.string(),
  /** path on the host */
  path: v.string(),
  kind: snapshotKind,
  bytes: finite,
  /** modification time, wall ms */
  at: finite,
  /**
   * waiting: not read yet. checking: being read. live: a running member writes to it, so it is read only on request.
   */
  state: v.picklist(["waiting", "checking", "sound", "damaged", "live"]),
  /** status of the SHA-256 that etcdctl appends; a copy of a database has none */
  digest: v.picklist(["right", "wrong", "none", "unread"]),
  report: v.nullable(snapshotReport),
  damage: v.nullable(damage),
});
export type SnapshotView = Infer<typeof snapshotView>;

export const snapshotViews = keyedList(snapshotView, MANY, ({ host, path }) => `${host}:${path}`);

/** One side of a comparison: a file, or the live cluster if host and path are "". */
export interface SnapshotSide {
  readonly host: string;
  readonly path: string;
}

export const DIFFERENCE_KINDS = ["added", "changed", "removed"] as const;
export type DifferenceKind = (typeof DIFFERENCE_KINDS)[number];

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
