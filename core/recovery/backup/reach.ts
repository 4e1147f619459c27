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
