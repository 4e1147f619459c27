/**
 * Decides which table is displayed. A table counts the hosts that are off as lost, so powering off a row's hosts would
 * change every row, including the prediction that is being checked. So the earlier table stays. Pure.
 */
import type { ActiveFault } from "../../../core/contract/faults/state.ts";
import type { SurvivalRow, SurvivalTable } from "../../../core/contract/survival/state.ts";

/** How long the table waits for the cluster to return to its earlier state, after the hosts are powered on. */
export const RECOVERY_MS = 60_000;

export interface Displayed {
  readonly table: SurvivalTable;
  /** when a row's hosts were last seen off, in ms; absent if the table is the latest */
  readonly triedAt?: number;
}

const isSameSet = (a: readonly string[], b: readonly string[]): boolean =>
  new Set([...a, ...b]).size === Math.min(new Set(a).size, new Set(b).size);

/** Whether the row predicts the state in which exactly these hosts are off. */
export const describes = (table: SurvivalTable, row: SurvivalRow, off: readonly string[]): boolean =>
  isSameSet([...table.off, ...row.hosts], off);

export function nextDisplayed(displayed: Displayed | null, latest: SurvivalTable, now: number): Displayed {
  if (displayed === null) return { table: latest };
  const { table, triedAt } = displayed;
  if (latest.basis !== null && latest.basis !== table.basis) return { table: latest };
  if (!isSameSet(table.off, latest.off))
    return table.rows.some((row) => describes(table, row, latest.off)) ? { table, triedAt: now } : { table: latest };
  const isRecovering =
    triedAt !== undefined && now - triedAt < RECOVERY_MS && JSON.stringify(latest) !== JSON.stringify(table);
  return isRecovering ? displayed : { table: latest };
}

/** The fault that has powered off this row's host or zone. */
export function faultOf({ kind, name }: SurvivalRow, faults: readonly ActiveFault[]): ActiveFault | undefined {
  return faults.find((fault) =>
    kind === "zone"
      ? fault.kind === "zone-off" && fault.zones?.[0] === name
      : fault.kind === "powered-off" && fault.host === name && fault.causedBy === undefined,
  );
}
