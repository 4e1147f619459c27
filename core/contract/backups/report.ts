/**
 * The reports on a user's backup. `quorum-lab backup ... --json` prints them and the Your cluster view shows them, so
 * their field names are a public interface. None of them contains the value of a Secret.
 */
import type { DetectedPlatform } from "../diagnosis/platforms.ts";
import type { FixStep } from "../diagnosis/report.ts";
import type { ObjectSelection } from "./selection.ts";

export type BackupContainer = "gzip" | "zlib" | "zstd" | "zip" | "tar";

/** What the input is, recognized by its content. */
export interface BackupFile {
  /** as the user gave it */
  readonly name: string;
  /** of the file as given; for a directory, of its database */
  readonly bytes: number;
  /** RFC 3339; "" for a pipe */
  readonly modifiedAt: string;
  /** snapshot: a database followed by its SHA-256. database: without one, such as a copy of `member/snap/db`. */
  readonly kind: "snapshot" | "database" | "data-directory";
  /** outermost first */
  readonly containers: readonly BackupContainer[];
  /** the database's path in the archive or directory; "" if there is none */
  readonly entry: string;
}

export interface BackupProgress {
  readonly phase: "unpacking" | "reading" | "decoding" | "comparing" | "restoring";
  /** bytes or objects */
  readonly done: number;
  readonly total: number;
}

export interface BackupSummary {
  readonly file: BackupFile;
  /** unverified: only `get` and `serve` can skip it */
  readonly digest: "valid" | "invalid" | "none" | "unverified";
  /** the cluster version, such as "3.6"; "" if it is not stored */
  readonly etcdVersion: string;
  readonly revision: number;
  /** The history begins here. 0: never compacted. */
  readonly compactRevision: number;
  /** keys that exist at `revision` */
  readonly keys: number;
  readonly databaseBytes: number;
  /** the prefixes of the Kubernetes objects; empty for a database without Kubernetes */
  readonly prefixes: readonly string[];
  /** whether anything in the file is corrupt or missing */
  readonly damaged: boolean;
}

export type FindingStatus = "error" | "warning" | "info" | "passed" | "not-checked";

/** The result of one rule of `check`. */
export interface Finding {
  /** a stable ID, such as "digest" */
  readonly rule: string;
  readonly status: FindingStatus;
  /** one sentence; for "not-checked", "<subject>: not checked: needs <input>" */
  readonly message: string;
  /** what was measured, a line each */
  readonly evidence: readonly string[];
  /** the limit and who publishes it; "" if the rule has none */
  readonly threshold: string;
  /** "" if there is nothing to do */
  readonly fix: string;
  /** `fix` as a list, if it is a procedure */
  readonly steps?: readonly FixStep[];
}

/** A file that the rebuild of a kubeadm control plane needs. */
export interface PkiFile {
  /** relative to the directory of the certificates, or else its path on the host */
  readonly name: string;
  /**
   * belongs: the snapshot shows that it is this cluster's. not-checked: it is usable, but the snapshot does not show that.
   * external: it is kept elsewhere. The other results are gaps. rotated: this cluster's, but not as of the snapshot.
   */
  readonly result: "belongs" | "not-checked" | "external" | "missing" | "invalid" | "expired" | "foreign" | "rotated";
  /** continues a sentence that begins with `name` */
  readonly detail: string;
}

/** The result of `check --pki`. It has nothing of a file's content. */
export interface PkiReport {
  /** as the user gave it */
  readonly path: string;
  /** whether the copy was read, and no gap was found */
  readonly complete: boolean;
  readonly files: readonly PkiFile[];
}

export interface CheckReport {
  readonly restores: boolean;
  /** one line: will this restore, and what else must be kept to use it */
  readonly verdict: string;
  /** what else must be kept, such as an encryption key or a token */
  readonly keep: readonly string[];
  readonly backup: BackupSummary;
  /** whose commands the findings have; absent if it is not known */
  readonly platform?: DetectedPlatform;
  /** absent without --pki, and if no backup could be read */
  readonly pki?: PkiReport;
  /** one for each rule that applies to this backup, the most severe first */
  readonly findings: readonly Finding[];
}

/** What `check` prints for input that it cannot open: a verdict, without findings. */
export interface UnreadableReport extends Omit<CheckReport, "backup"> {
  readonly error: { readonly code: string; readonly message: string };
}

/** Bytes are those of whole records (key, value and metadata), without the unused space in their pages. */
export interface Usage {
  /** keys that exist */
  readonly keys: number;
  /** their current values */
  readonly liveBytes: number;
  /** older values and deletions, which a compaction removes */
  readonly historyRecords: number;
  readonly historyBytes: number;
}

export interface NamedUsage extends Usage {
  readonly name: string;
}

export interface KindUsage extends NamedUsage {
  /** largest first; the name is "" for cluster-scoped objects */
  readonly namespaces: readonly NamedUsage[];
}

/** Every list is sorted, largest first. */
export interface SizeReport {
  readonly backup: BackupSummary;
  /** `liveBytes`, `historyBytes`, `overheadBytes` and `freeBytes` add up to `backup.databaseBytes`. */
  readonly total: Usage & {
    /** unused space in pages that are in use, branch pages, and etcd's own buckets */
    readonly overheadBytes: number;
    readonly freeBytes: number;
  };
  readonly leases: {
    readonly count: number;
    /** their pages, which are part of `overheadBytes` */
    readonly bytes: number;
    /** existing keys that are attached to one */
    readonly keys: number;
  };
  /** estimates of the database's size */
  readonly afterDefragBytes: number;
  readonly afterCompactAndDefragBytes: number;
  /**
   * By resource, such as "deployments.apps". Helm's release Secrets are a kind of their own. Keys that are not
   * Kubernetes objects are grouped by key prefix, and the next segment of the key takes the place of the namespace.
   * Without Kubernetes, a prefix that holds nearly all data is divided into the prefixes below it.
   */
  readonly kinds: readonly KindUsage[];
  readonly namespaces: readonly NamedUsage[];
  /** the name is the etcd key */
  readonly largestKeys: readonly NamedUsage[];
  /** `writes`: since the key was created, including compacted ones */
  readonly mostWrittenKeys: readonly (NamedUsage & { readonly writes: number })[];
}

/** A Kubernetes object, or with `resource` "" any other key. */
export interface BackupObjectName {
  readonly key: string;
  /** "pods", "deployments.apps" */
  readonly resource: string;
  readonly namespace: string;
  /** the whole key, if it is not an object */
  readonly name: string;
}

export type ExtractSelection =
  | ObjectSelection
  /** With the namespace "", only one namespace may have a release of that name. */
  | { readonly namespace: string; readonly helmRelease: string }
  /** `areMatches`: a search found the keys, so what controllers recreate is left out, as it is for a TYPE. */
  | { readonly keys: readonly string[]; readonly labels?: string | undefined; readonly areMatches?: boolean };

export interface ExtractReport {
  /** Safe for plain `kubectl apply`. Its comments have the notes, the commands and the objects that others may use. */
  readonly yaml: string;
  readonly objects: readonly (BackupObjectName & { readonly revision: number })[];
  readonly leftOut: readonly (BackupObjectName & { readonly reason: string })[];
  /** how many objects belong in `yaml`, but cannot be decrypted or decoded; they come first in `leftOut` */
  readonly unreadable: number;
  /** what the user should know before applying it, a sentence each */
  readonly notes: readonly string[];
  /** What applies `yaml` in a POSIX shell. It runs the commands in the comments, so save those too. */
  readonly commands: readonly string[];
}

/** An export of keys that are not Kubernetes objects. */
export interface KeyScriptReport {
  /** for a POSIX shell; it passes its arguments to etcdctl */
  readonly script: string;
  readonly keys: readonly { readonly key: string; readonly revision: number }[];
  readonly leftOut: readonly { readonly key: string; readonly reason: string }[];
  /** what the user should know before running it, a sentence each */
  readonly notes: readonly string[];
  /** what runs the script */
  readonly commands: readonly string[];
}

export interface BackupChange extends BackupObjectName {
  /** from the old backup to the new one */
  readonly change: "added" | "removed" | "changed";
}

export interface DiffReport {
  readonly old: BackupSummary;
  readonly new: BackupSummary;
  /** These counts exclude the summarized resources. */
  readonly added: number;
  readonly removed: number;
  readonly changed: number;
  readonly unchanged: number;
  /** sorted by resource, namespace and name */
  readonly changes: readonly BackupChange[];
  /** stored differently, but it is not known whether they differ; they are in none of the counts, and a note says so */
  readonly notCompared: readonly (BackupObjectName & { readonly reason: string })[];
  /** leases and events, which change all the time */
  readonly summarized: readonly {
    readonly resource: string;
    readonly added: number;
    readonly removed: number;
    readonly changed: number;
  }[];
  readonly notes: readonly string[];
}
