/** Puts together what the named backup, the other files and earlier runs show. One file is a series of one backup. */
import type { BackupTime, Usability } from "../../../contract/backups/series.ts";
import type { CheckReport } from "../../../contract/backups/report.ts";
import type { Result } from "../../findings/index.ts";
import { reportOf, type RuleRun } from "../check/index.ts";
import { ageOf } from "../check/rules/age.ts";
import { type Baseline, compareWithBaseline, newBaseline } from "./baseline.ts";
import { datingOf, UNKNOWN_AGE } from "./dating.ts";
import type { Job } from "./job.ts";
import { usabilityOf } from "./requirements.ts";
import { hasData, type Restorable } from "./series.ts";

export interface Conclusion {
  readonly report: CheckReport & Usability;
  /** undefined if nothing dates the backup */
  readonly taken: BackupTime | undefined;
  /** for the next run */
  readonly baseline: Baseline | undefined;
}

/**
 * @param run of the named backup, which is the last of `own`
 * @param compared the results of the rules on the directory
 * @param isLost whether the newest backup has collapsed, so that an earlier backup is named
 */
export function conclude(
  run: RuleRun,
  own: readonly Restorable[],
  compared: ReadonlyMap<string, Result>,
  job: Job,
  isLost = false,
): Conclusion {
  const named = own.at(-1)!;
  const results = new Map([...compared, ...run.results]);
  if (job.memory !== undefined) results.set("memory", job.memory);
  const { problem, kept } = job.baseline === undefined ? {} : compareWithBaseline(job.baseline, named);
  // The directory's own finding has more to say.
  const said = problem && results.get(problem[0])?.status;
  if (problem !== undefined && said !== "error" && (kept !== undefined || said !== "warning")) results.set(...problem);
  const baseline = kept === undefined ? job.baseline : undefined;
  const { taken, reason, ...dating } = datingOf(own, baseline, job);
  const hasTime = run.context.fileTime !== undefined || taken.source === "data";
  if (hasTime && taken.source !== "data") {
    const age = ageOf(taken, reason, run.context);
    // A copy can make a backup look younger, but not older.
    results.set("age", dating.isDated || age.status !== "passed" ? age : UNKNOWN_AGE);
  }
  const { summary } = run.context.backup;
  const usability = usabilityOf({ results, summary, own, takenMs: hasTime ? taken.ms : undefined }, job);
  const { name, contents, written } = named;
  const next = newBaseline({ name, contents, confirmedMs: job.now, namedMs: written.namedMs, isLost, ...dating });
  return {
    report: { ...reportOf(run, results), ...usability },
    taken: hasTime ? taken : undefined,
    baseline: kept ?? (hasData(named) ? next : job.baseline),
  };
}
