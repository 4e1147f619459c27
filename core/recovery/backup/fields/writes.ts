/** Names a write by its revision, time and manager. */
import type { HistoryChange } from "../../../contract/backups/history.ts";
import { timeText, zonedTime } from "../../../contract/backups/inferred-time.ts";

/** Only the history module can infer these, so it passes this function in. */
export type DescribeWrite = (key: string, revision: number) => Pick<HistoryChange, "time" | "manager">;

/** "revision 812 (2026-03-01 14:05:30 UTC ±3s, by kubectl-patch)" */
export function writeText(describe: DescribeWrite | undefined, key: string, revision: number): string {
  const { time = null, manager = "" } = describe?.(key, revision) ?? {};
  const facts = [...(time === null ? [] : [timeText(time, zonedTime)]), ...(manager === "" ? [] : [`by ${manager}`])];
  return `revision ${revision}${facts.length === 0 ? "" : ` (${facts.join(", ")})`}`;
}
