/** Strings of the Snapshots view. */
import { plural } from "../../../core/base/text/numbers.ts";
import type { DifferenceKind, SnapshotView } from "../../../core/contract/snapshots/state.ts";
import { count, size as sizeOf } from "../../derive/format.ts";

export const snapshotsText = {
  count: (n: number) => plural(n, "snapshot"),
  list: "Snapshot files",
  own: "Include member files",
  backups: "Your own backups",
  backupsHint:
    "This view lists the snapshots on the lab's hosts. To open a file from your computer, go to Your cluster.",
  save: "Save snapshot",
  columns: {
    file: "file",
    host: "host",
    revision: "revision",
    keys: "keys",
    size: "size",
    hash: "hash",
    version: "version",
    state: "integrity",
    age: "age",
  },
  states: {
    waiting: "not checked",
    checking: "checking",
    sound: "valid",
    damaged: "corrupt",
    live: "in use",
  } satisfies Record<SnapshotView["state"], string>,
  digests: {
    right: "SHA-256 matches",
    wrong: "SHA-256 does not match",
    none: "no SHA-256: a database copy, not created by snapshot save",
    unread: "not checked yet",
  } satisfies Record<SnapshotView["digest"], string>,
  kinds: { file: "snapshot", database: "member database", raft: "Raft snapshot" } satisfies Record<
    SnapshotView["kind"],
    string
  >,
  searching: "Searching the hosts for snapshots...",
  notRecorded: "No snapshot search had run by this time",
  pastHint:
    "The files found at this time (searched every 15 s). Their contents are not recorded, so they can only be compared in a live lab.",
  empty: "No snapshot files yet",
  emptyHint:
    "A snapshot is a copy of one member's database. You restore from it when quorum is permanently lost. Save one here or in the terminal:",
  emptyCommand: "etcdctl snapshot save /opt/snapshot.db",
  failed: "Could not list the snapshots.",
  details: "Snapshot",
  gone: "This file no longer exists.",
  kind: "kind",
  digest: "digest",
  at: "written",
  bytes: "file",
  place: "term, index",
  members: "members",
  none: "none",
  damage: "Corrupt",
  damageAt: "at offset",
  expected: "expected",
  found: "found",
  check: "Check now",
  restore: "Restore...",
  restoreHint: "Inserts the etcdutl command into the host's terminal. Review it, then press Enter.",
  compareWith: "Compare with live",
  notAbsolute: "Enter a path that begins with /, such as /opt/backup.db.",
  saveTitle: "Save a snapshot",
  saveHost: "Member",
  savePath: "Path on the host",
  saveGo: "Save",
  saving: "Saving...",
  saveSilent: (host: string, process: string) =>
    `The member on ${host} is not serving clients (${process}), so it cannot provide a snapshot.`,
  saveBehind: (host: string, revision: number, other: string, ahead: number) =>
    `${host} is at revision ${revision}, but ${other} is at ${ahead}. The snapshot will miss the revisions in between, and etcdctl would not warn you.`,
  saveHint: "Like etcdctl snapshot save: a full copy of this member's database, with a checksum appended.",
  saved: (path: string) => `Snapshot saved at ${path}.`,
  compare: "Compare",
  from: "From",
  to: "To",
  live: "live cluster",
  choose: "Select a snapshot",
  comparing: "Comparing key by key...",
  compareHint: "Select two sources to see which keys were added, changed and removed.",
  compareFailed: "The comparison failed.",
  compareStale: (when: string) => `as of ${when}`,
  kindNames: { added: "added", changed: "changed", removed: "removed" } satisfies Record<DifferenceKind, string>,
  same: (n: number) => `${count(n)} unchanged`,
  revisions: (from: number, to: number) => `revision ${count(from)} to ${count(to)}`,
  cut: (shown: number) => `Only the first ${count(shown)} differences can be shown.`,
  noDifference: "Both sources have the same keys and values.",
  nothingOfKind: "No differences of the selected types.",
  differences: "Differences",
  difference: "Difference",
  before: "before",
  after: "after",
  absent: "absent",
  reading: "Loading values...",
  rowLoading: "loading",
  valueFailed: "Could not read the values.",
  diffColumns: { kind: "change", key: "key", from: "before", to: "after", size: "size" },
  sizes: (from: number, to: number) =>
    from < 0
      ? `+${sizeOf(to)}`
      : to < 0
        ? `−${sizeOf(from)}`
        : from === to
          ? sizeOf(to)
          : `${sizeOf(from)} to ${sizeOf(to)}`,
} as const;
