/** The counts and rows of a comparison. Unlike `backup diff`, it lists every key, and one side can be the cluster. */
import { keyChanges } from "../../recovery/backup/index.ts";
import { DIFF_ROWS_MAX, type DifferenceKind, type DifferenceRow } from "../../contract/snapshots/state.ts";
import type { KeyAt, KeyState } from "./key-state.ts";

export interface Difference {
  readonly kind: DifferenceKind;
  /** binary string */
  readonly key: string;
  readonly from: KeyAt | undefined;
  readonly to: KeyAt | undefined;
}

export interface Comparison {
  readonly added: number;
  readonly changed: number;
  readonly removed: number;
  readonly same: number;
  /** in key order, at most DIFF_ROWS_MAX */
  readonly rows: readonly Difference[];
}

function isSame(from: KeyAt, to: KeyAt): boolean {
  return from.bytes === to.bytes && from.crc === to.crc;
}

export function compare(from: KeyState, to: KeyState): Comparison {
  const rows: Difference[] = [];
  const counts = { added: 0, changed: 0, removed: 0, unchanged: 0 };
  for (const { key, change, before, after } of keyChanges(from.keys, to.keys, isSame)) {
    counts[change]++;
    if (change !== "unchanged") rows.push({ kind: change, key, from: before, to: after });
  }
  const { added, changed, removed, unchanged: same } = counts;
  rows.sort((a, b) => (a.key < b.key ? -1 : 1));
  return { added, changed, removed, same, rows: rows.length > DIFF_ROWS_MAX ? rows.slice(0, DIFF_ROWS_MAX) : rows };
}

export function rowOf({ kind, key, from, to }: Difference): DifferenceRow {
  return {
    kind,
    key: Buffer.from(key, "latin1").toString("base64"),
    fromRevision: from?.main ?? 0,
    toRevision: to?.main ?? 0,
    fromBytes: from?.bytes ?? -1,
    toBytes: to?.bytes ?? -1,
  };
}
