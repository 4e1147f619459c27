/**
 * What to say about input that is recognized but is no etcd v3 database: what it is, and what to do instead.
 *
 * Sources of the commands: the help of xz, bzip2, gzip, lz4, 7z, unzip, tar and curl; FiloSottile/age, README.md;
 * gardener/etcd-backup-restore, cmd/restore.go and the notes of v0.12.0; k3s-io/kine, pkg/drivers/sqlite/sqlite.go;
 * etcd v3.5.0, tools/etcd-dump-logs/README.md and server/etcdmain/help.go; for Velero, OpenShift's "OADP restoring"
 * and "Debug Velero resources with the Velero CLI tool".
 */
import { formatCount } from "../../../base/text/numbers.ts";
import { BackupError } from "../backup-error.ts";
import type { ArchiveEntry } from "./chunks.ts";
import type { OtherFormat } from "./formats.ts";

const LISTED_MAX = 10;

/** Why a file is not read as a database. */
export type Obstacle = OtherFormat | Extract<ArchiveEntry["content"], string> | "nested" | "unknown";

const compressedWith = (format: string, command: string): string =>
  `is compressed with ${format}, which is not supported. Decompress it first with \`${command}\`.`;

/** Each continues a subject. In an archive or a directory, the first of these that applies is given. */
const EXPLANATIONS: Readonly<Record<Exclude<Obstacle, "unknown">, string>> = {
  "encrypted-zip": "is protected by a zip password. Unpack the archive first with `unzip` or `7z x`.",
  age: "is encrypted with age. Decrypt it first: `age --decrypt --identity KEY_FILE --output NEW_FILE FILE`.",
  "zip-method": "is compressed with a zip method other than deflate. Unpack the archive first with `unzip` or `7z x`.",
  sparse: "is stored as a sparse file, which is not supported. Unpack the archive first with `tar -xf`.",
  sqlite:
    "is a SQLite database, not an etcd database. K3s and k0s use SQLite through kine when they run without etcd. " +
    "Check it with `sqlite3 FILE 'PRAGMA integrity_check'`; the objects are in the table kine.",
  "gardener-delta":
    "is a Gardener delta snapshot, which holds only the changes since the snapshot before it. " +
    "Use the full snapshot (Full-...), or combine them with `etcdbrctl restore` and use the resulting data directory.",
  "gardener-lzw":
    "is a Gardener snapshot compressed with LZW, which is not supported. " +
    "Restore it with `etcdbrctl restore`, and use the resulting data directory.",
  // Without -c, these depend on the suffix of the name, which a backup may lack.
  xz: compressedWith("xz", "xz -dc FILE > NEW_FILE"),
  bzip2: compressedWith("bzip2", "bzip2 -dc FILE > NEW_FILE"),
  lz4: compressedWith("LZ4", "lz4 -dc FILE > NEW_FILE"),
  "7z": compressedWith("7-Zip", "7z x"),
  compress: compressedWith("compress (.Z)", "gzip -dc FILE > NEW_FILE"),
  nested: "is nested in too many archives. Unpack the outer ones first.",
  wal:
    "is a segment of etcd's write-ahead log (WAL), not a database. " +
    "Use the whole data directory, or print its entries with `etcd-dump-logs DATA_DIR`.",
  "raft-snapshot":
    "is a Raft snapshot (member/snap/*.snap), which holds the membership and the v2 store, but no v3 keys. " +
    "Use the whole data directory, or member/snap/db.",
  empty: "is empty. The job that wrote or copied it probably failed; check its log.",
  markup:
    "is an HTML or XML document, probably the error page of a failed download. " +
    "Read it for the reason, and download the backup again (with curl, use --fail).",
  recording: "is a Quorum Lab recording, not an etcd backup. Open it with `quorum-lab open FILE`.",
  "saved-lab": "is a saved lab, not an etcd backup. Open it in the app, or with `quorum-lab lab open FILE`.",
};
/** Among other files, these say nothing about the whole. */
const INCIDENTAL: readonly Obstacle[] = ["empty", "markup", "recording", "saved-lab", "wal", "raft-snapshot"];

const VELERO = /(^|\/)(velero-backup\.json$|resources\/[^/]+\/([^/]+\/)?(namespaces|cluster)\/.+\.json$)/;
export const OPENSHIFT_RESOURCES = /(^|\/)static-pod-resources\//;

export function explain(format: Obstacle, subject: string): BackupError {
  return format === "unknown"
    ? new BackupError("unrecognized", `${subject} is not an etcd snapshot or database, nor an archive of one.`)
    : unsupported(`${subject} ${EXPLANATIONS[format]}`);
}

/** For an archive or a directory without a database. @returns undefined if nothing in it is recognized */
export function explainCollection(
  names: readonly string[],
  formats: ReadonlyMap<Obstacle, { readonly entry: string }>,
): BackupError | undefined {
  if (names.some((name) => VELERO.test(name)))
    return unsupported(
      "it is a Velero backup, which holds objects as JSON files, not an etcd database. " +
        "Use `velero backup describe --details` and `velero restore create`, or read the files under resources/.",
    );
  if (names.some((name) => OPENSHIFT_RESOURCES.test(name)))
    return unsupported(
      "it holds the static pod resources of an OpenShift backup, but no database. " +
        "Use the snapshot_*.db that was written with them, or the directory that holds both.",
    );
  for (const format of Object.keys(EXPLANATIONS) as Obstacle[]) {
    const at = formats.get(format);
    if (at !== undefined && !INCIDENTAL.includes(format)) return explain(format, at.entry);
  }
  if (formats.has("wal") || formats.has("raft-snapshot"))
    return unsupported(
      "it has etcd's WAL or .snap files, but no database (member/snap/db): it is an etcd v2 backup, " +
        "or only part of a data directory. Use the whole data directory, or a file from `etcdctl snapshot save`. " +
        "If a member has lost its database, run `quorum-lab diagnose` on its directory. " +
        "To read v2 data, start etcd 3.5 or older on a copy, with --force-new-cluster and --enable-v2.",
    );
  return undefined;
}

export function listNames(names: readonly string[]): string {
  const more = names.length > LISTED_MAX ? ` and ${formatCount(names.length - LISTED_MAX)} more` : "";
  return `${names.slice(0, LISTED_MAX).join(", ")}${more}`;
}

function unsupported(message: string): BackupError {
  return new BackupError("unsupported", message);
}
