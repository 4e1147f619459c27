/** What `quorum-lab backup check DIRECTORY --json` prints for several backups. Its field names are a public interface. */
import type { BackupSummary, CheckReport } from "./report.ts";

export const SERIES_RESULTS = ["restores", "fails", "not-checked", "unfinished", "other-cluster", "collapsed"] as const;
export const REQUIREMENTS = ["restores", "recent", "cluster-data"] as const;

export type Requirement = (typeof REQUIREMENTS)[number];

export interface RequirementResult {
  readonly requirement: Requirement;
  /** accepted: a rule objects, but the user ignores that rule */
  readonly result: "yes" | "accepted" | "no" | "unknown";
  readonly evidence: string;
}

export interface UncheckedFile {
  /** its path in the directory, with slashes */
  readonly name: string;
  readonly reason: string;
}

/** Every report of the command has these fields, also that on one file. */
export interface Usability {
  /** whether each requirement is met or accepted */
  readonly usable: boolean;
  /** in the order of `REQUIREMENTS` */
  readonly requirements: readonly RequirementResult[];
  /** for a directory: the files that could be backups, but have no row */
  readonly unchecked?: readonly UncheckedFile[];
}

export interface BackupTime {
  readonly ms: number;
  /**
   * data: the newest timestamp in a Kubernetes object. name: a date in the path. mtime: the modification time.
   * revision: the time of an earlier backup with the same revision.
   */
  readonly source: "data" | "name" | "mtime" | "revision";
}

export interface SeriesRow {
  /** its path in the directory, with slashes */
  readonly name: string;
  readonly result: (typeof SERIES_RESULTS)[number];
  /** why it has that result; for "restores", what continues "will restore, but", or "" */
  readonly detail: string;
  /** RFC 3339 */
  readonly takenAt: string;
  readonly timeSource: BackupTime["source"];
  readonly bytes: number;
  /** These two are absent unless etcd restores the file. */
  readonly revision?: number;
  /** Kubernetes objects other than events; without Kubernetes, keys */
  readonly objects?: number;
  /** RFC 3339: when an earlier run read the file. Absent if the result is from this run. */
  readonly rememberedFrom?: string;
}

/** The inherited fields describe `newest`. `findings` also has those on the directory. */
export interface SeriesReport extends Omit<CheckReport, "backup">, Usability {
  /** the path of the newest backup that will restore, which this run has read; absent if there is none */
  readonly newest?: string;
  readonly backup?: BackupSummary;
  /** newest first */
  readonly backups: readonly SeriesRow[];
  /** the entries of the directory that are not backups */
  readonly skipped: readonly string[];
}
