/** The report of `quorum-lab backup history`. Its field names are a public interface. It has no value of any object. */
import type { BackupObjectName, BackupSummary } from "./report.ts";

/** When a revision was written, inferred from the Leases that were renewed around it. All times are RFC 3339. */
export interface InferredTime {
  readonly estimate: string;
  /** null: before the first renewal in the history */
  readonly earliest: string | null;
  /** null: among the last renewals in the history */
  readonly latest: string | null;
}

export interface HistoryPoint {
  readonly revision: number;
  /** null if the history has no Leases, as without Kubernetes */
  readonly time: InferredTime | null;
}

export interface HistoryChange extends BackupObjectName, HistoryPoint {
  /**
   * deleting: the deletion began, and waits for finalizers or a grace period. written: the inputs do not show whether
   * the key existed before.
   */
  readonly change: "created" | "changed" | "deleting" | "deleted" | "written";
  /** The field manager, which is a program and not a person; "" if the object does not show one. */
  readonly manager: string;
}

export interface HistoryEntry extends HistoryChange {
  /** What followed from it, such as the deletions in a namespace or the Pods of a rollout; oldest first. */
  readonly cascade: readonly HistoryChange[];
}

/** How far back the inputs reach. */
export interface HistoryReach {
  /** The oldest revision that can be read. The changes after it are listed. */
  readonly from: HistoryPoint;
  readonly to: HistoryPoint;
  /** How many objects that changed later have no known value at `from`. */
  readonly unknownObjects: number;
  /** what is missing before `from`, and how exact the times are; a sentence each */
  readonly notes: readonly string[];
}

export interface HistoryReport {
  readonly backup: BackupSummary;
  readonly reach: HistoryReach;
  /** oldest first */
  readonly entries: readonly HistoryEntry[];
  /** the routine writes that match the filter, but are not listed */
  readonly counted: { readonly leases: number; readonly events: number; readonly statusUpdates: number };
}
