/** Which results of a backup's rehearsals are kept, and which are shown. Pure. */
import type { ResultView } from "../../contract/rehearsal/commands.ts";
import type { Scenario, ScenarioResult } from "../../contract/rehearsal/state.ts";

export const RESULTS_MAX = 200;

export interface RecordedResult extends ScenarioResult {
  /** from `basisOf` */
  readonly basis: string;
}

/** The newest pass and the newest failure of each scenario, mode and basis, newest first. At a tie, the earlier item wins. */
export function newestResults(results: readonly RecordedResult[]): RecordedResult[] {
  const newest = new Map<string, RecordedResult>();
  for (const result of results.toSorted((a, b) => Date.parse(b.finishedAt) - Date.parse(a.finishedAt))) {
    const key = [result.scenario, result.mode, result.basis, result.passed].join();
    if (!newest.has(key)) newest.set(key, result);
  }
  return [...newest.values()].slice(0, RESULTS_MAX);
}

/** @param results newest first */
export function resultViews(results: readonly RecordedResult[], scenario: Scenario, present: string): ResultView[] {
  return (["auto", "manual"] as const).flatMap((mode) => {
    const all = results.filter((one) => one.scenario === scenario && one.mode === mode);
    const current = all.filter(({ basis }) => basis === present);
    const shown = current.length === 0 ? all.slice(0, 1) : current.slice(0, current[0]!.passed ? 1 : 2);
    return shown.map(({ basis, ...result }) => ({ ...result, outdated: basis !== present }));
  });
}
