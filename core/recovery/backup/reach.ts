/** How far back an open backup's history reaches. core/recovery/history extends it. */
import { plural } from "../../base/text/numbers.ts";
import type { BackupSource, Task } from "../etcd-files/index.ts";

/** Why the WAL's history does not begin earlier. */
export type WalLimit =
  | "cluster-start"
  | "purged"
  | "restore"
  | "damage"
  | "received-snapshot"
  | "forced"
  | "too-large"
  | "unsettled";

/** How far back a history reaches, and what it lacks. */
export interface Reach {
  /** whether the WAL has added to it */
  readonly usedWal: boolean;
  /** why the WAL gives no more; undefined if it was not needed, or there is none. mismatch: it does not lead to the database. */
  readonly walLimit: WalLimit | "mismatch" | undefined;
  /** `joined`: the history has no gap since that snapshot. Otherwise the snapshot gives only single values. */
  readonly older: { readonly name: string; readonly revision: number; readonly joined: boolean } | undefined;
  /** how many keys have an unknown value at the start */
  readonly unknownValues: number;
  /** the revisions that may have deleted keys that no input names, by a lease's expiry or with a range */
  readonly unnamedDeletions: readonly number[];
}

export const DATABASE_ONLY: Reach = {
  usedWal: false,
  walLimit: undefined,
  older: undefined,
  unknownValues: 0,
  unnamedDeletions: [],
};

/**
 * Closing the result closes `source`, but not `older`, which must stay open as long.
 * @throws BackupError if `older` is not of the same history; the signal's reason
 */
export type ExtendHistory = (
  source: BackupSource,
  older: BackupSource | undefined,
  task: Task,
) => Promise<{ source: BackupSource; reach: Reach }>;

/** What is missing from the state at a revision, apart from the objects that are named as unknown. */
export function gapsAt({ reach }: { readonly reach: Reach }, revision: number): string[] {
  const later = reach.unnamedDeletions.filter((one) => one > revision).length;
  if (later === 0) return [];
  return [
    "Keys that later expired or were deleted as a range may be missing, because the WAL does not name the keys of such " +
      `a deletion. They are usually Events. This concerns up to ${plural(later, "deletion")}.`,
  ];
}
