/** How far back an open backup's history reaches. core/recovery/history extends it. */
import { plural } from "../../base/text/numbers.ts";
import type { BackupSource, InputOptions } from "../etcd-files/index.ts";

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
  /** the revisions whose writes are in neither the WAL nor the database's history, oldest first; both ends are included */
  readonly gaps: readonly { readonly from: number; readonly to: number }[];
}

export const DATABASE_ONLY: Reach = {
  usedWal: false,
  walLimit: undefined,
  older: undefined,
  unknownValues: 0,
  unnamedDeletions: [],
  gaps: [],
};

/**
 * Closing the result closes `source`, but not `older`, which must stay open as long.
 * @throws BackupError if `older` is not of the same history; the signal's reason
 */
export type ExtendHistory = (
  source: BackupSource,
  older: BackupSource | undefined,
  options: InputOptions,
) => Promise<{ source: BackupSource; reach: Reach }>;

/** What is missing from the state at a revision, apart from the objects that are named as unknown. */
export function gapsAt({ reach }: { readonly reach: Reach }, revision: number): string[] {
  const later = reach.unnamedDeletions.filter((one) => one > revision).length;
  const gaps = reach.gaps.filter(({ to }) => to > revision).map(gapText);
  if (later === 0) return gaps;
  return [
    ...gaps,
    "Keys that later expired or were deleted as a range may be missing, because the WAL does not name the keys of such " +
      `a deletion. They are usually Events. This concerns up to ${plural(later, "deletion")}.`,
  ];
}

function gapText({ from, to }: Reach["gaps"][number]): string {
  return (
    `Writes of ${from === to ? `revision ${from}` : `revisions ${from} to ${to}`} are missing, because the WAL lacks them, ` +
    "as in a copy of a running member. A key that changed then is unknown until its next known write. If it was deleted " +
    "then, it is listed at the last possible revision, or is missing from earlier states. Another copy may have those writes."
  );
}
