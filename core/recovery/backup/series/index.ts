/** Checks what a backup job has written: a directory of backups, or one backup. */
import { stat } from "node:fs/promises";
import { basename } from "node:path";
import type { SeriesReport, SeriesRow, Usability } from "../../../contract/backups/series.ts";
import type { CheckReport, Finding, UnreadableReport } from "../../../contract/backups/report.ts";
import type { BackupError } from "../../etcd-files/index.ts";
import { bySeverity, findingsOf, type Result } from "../../findings/index.ts";
import type { BackupOptions } from "../backup.ts";
import { hasDate } from "../check/file-time.ts";
import { RULE_IDS, unreadableReport } from "../check/index.ts";
import { type CheckOptions, configOf } from "../check/prepare.ts";
import { PKI_RULE_IDS } from "../pki/index.ts";
import type { Baseline, Recalled } from "./baseline.ts";
import { type CachePlace, SeriesCache } from "./cache.ts";
import { conclude } from "./conclude.ts";
import { backupsBeside } from "./data-directories.ts";
import { examine } from "./facts.ts";
import type { Job } from "./job.ts";
import { listBackups, type Listing } from "./listing.ts";
import { damagedMemory, DirectoryMemory, unwritableMemory } from "./memory.ts";
import { readSeries } from "./reading.ts";
import { seriesReport, withUnchecked } from "./report.ts";
import { withoutBackup } from "./requirements.ts";
import { otherFiles, SERIES_RULE_IDS } from "./rules.ts";

export const ALL_RULE_IDS: readonly string[] = [...SERIES_RULE_IDS, ...RULE_IDS, ...PKI_RULE_IDS];

/** `Recalled` is what the job's metrics file has kept. */
export interface JobOptions
  extends BackupOptions, CheckOptions, Recalled, Partial<Pick<Job, "ignored" | "acceptBeforeMs">> {
  /** where the baselines of directories are kept; without it, none is read or written */
  readonly memories?: string | undefined;
  /** whether the caller stores the outcome's baseline in a metrics file */
  readonly hasMetricsFile?: boolean | undefined;
  /** without it, every backup is read */
  readonly cache?: CachePlace | undefined;
}

export interface Outcome {
  readonly report: ((CheckReport | UnreadableReport) & Usability) | SeriesReport;
  /** the report on the backups beside the data directory that `report` is about */
  readonly beside?: SeriesReport;
  /** of each backup */
  readonly results: readonly SeriesRow["result"][];
  /** the newest backup that will restore */
  readonly newest?:
    | (Pick<SeriesRow, "bytes" | "revision" | "objects"> & { readonly takenMs: number | undefined })
    | undefined;
  /** for the next run */
  readonly baseline: Baseline | undefined;
  /** whether the backup must be usable: for a directory of backups, or with `isWatching` */
  readonly isJob: boolean;
}

/** @throws BackupError if the input or one of `configPaths` cannot be read; the signal's reason */
export async function checkJob(path: string, options: JobOptions = {}): Promise<Outcome> {
  if (path === "-" || (await stat(path).catch(() => undefined))?.isDirectory() !== true)
    return withMemory(undefined, options, (job) => checkOne(path, undefined, options, job));
  const { prefix, platform, configPaths, token, encryptionConfig } = options;
  const cache = new SeriesCache(options.cache, path, { prefix, platform, configPaths }, [token, encryptionConfig]);
  const listing = await listBackups(path, {
    ...options,
    knownContent: (name, signature) => cache.get(name, signature)?.content,
    onContent: (name, signature, content) => cache.update(name, { signature, content }),
  });
  const ofBackups = listing !== undefined && holdsBackups(listing) ? listing : undefined;
  const { memories } = options;
  const memory = ofBackups && memories !== undefined ? new DirectoryMemory(memories, path, prefix) : undefined;
  return withMemory(memory, options, (job) =>
    ofBackups?.isSeries === true
      ? checkSeries(path, ofBackups, cache, options, job)
      : checkOne(path, ofBackups, options, job),
  );
}

/** A data directory, or its parent, is checked like a named file, unless it is a dated copy or has backups beside it. */
function holdsBackups({ isSeries, standsFor }: Listing): boolean {
  return isSeries || standsFor === undefined || hasDate(standsFor);
}

/** The metrics file comes first, because two jobs can read different clusters from one path in turn. */
async function withMemory(
  memory: DirectoryMemory | undefined,
  options: JobOptions,
  check: (job: Job) => Promise<Outcome>,
): Promise<Outcome> {
  const { now = Date.now(), maxAgeMs, ignored = [], acceptBeforeMs } = options;
  const copies: Recalled[] = [options, memory?.read() ?? {}];
  const known = copies.find(({ baseline }) => baseline !== undefined)?.baseline;
  const damages = copies.flatMap(({ damage }) => damage ?? []);
  const outcome = await check({
    ...{ now, maxAgeMs, ignored, acceptBeforeMs },
    baseline: known !== undefined && known.firstMs < (acceptBeforeMs ?? 0) ? undefined : known,
    memory: damages.length === 0 ? undefined : damagedMemory(damages, known !== undefined),
  });
  // The present backup may be from after a loss, so it replaces a lost baseline only if the user accepts it.
  if (damages.length > 0 && known === undefined && !ignored.includes("memory"))
    return { ...outcome, baseline: undefined };
  const problem = (outcome.baseline && memory?.write(outcome.baseline)) ?? "";
  if (problem === "" || options.hasMetricsFile === true) return outcome;
  const others = outcome.report.findings.filter(({ rule }) => rule !== "memory");
  const findings = [...findingsOf([["memory", unwritableMemory(problem)]]), ...others];
  return { ...outcome, report: { ...outcome.report, findings } as Outcome["report"] };
}

async function checkSeries(
  path: string,
  listing: Listing,
  cache: SeriesCache,
  options: JobOptions,
  job: Job,
): Promise<Outcome> {
  const { standsFor } = listing;
  // A pipe can be read only once, and the check of the data directory needs it.
  const config = standsFor === undefined ? await configOf(options) : undefined;
  const each = { ...options, config, configPaths: [], isWatching: true, pki: undefined };
  // Also after a cancellation, so that a job with a time limit gets further each night.
  const { series, run } = await readSeries(path, listing.backups, cache, each, job).finally(() => cache.save());
  const named = series.own.at(-1);
  // Only the named backup is compared with the saved files, so nothing that depends on them reaches the cache.
  const pki = standsFor === undefined ? options.pki : undefined;
  const again = named && pki && (await examine(named.path, { ...each, pki, now: job.now, fileTime: named.written }));
  const { report, taken, baseline } = seriesReport(path, listing, series, again?.run ?? run, job);
  const newest = named && { ...named.contents, bytes: named.bytes, takenMs: taken?.ms };
  const outcome = { report, results: report.backups.map(({ result }) => result), newest, baseline, isJob: true };
  if (standsFor === undefined) return outcome;
  // The metrics are those of the backups, because a running member's data directory is always fresh.
  const own = (await examine(path, options)).run.report;
  const findings = [
    ...findingsOf([["data-directory", backupsBeside(path, standsFor, series, report, job)]]),
    ...own.findings,
  ];
  const { usable, requirements } = report;
  return { ...outcome, report: { ...own, findings: findings.sort(bySeverity), usable, requirements }, beside: report };
}

/** The exit code, and the metric `check_success`. @param fails whether a finding fails the check */
export function hasPassed({ report, isJob }: Outcome, fails: (finding: Finding) => boolean): boolean {
  return report.restores && (report.usable || !isJob) && !report.findings.some(fails);
}

/** The outcome for input that `checkJob` could not read. */
export function unreadableOutcome(error: BackupError, options: JobOptions): Outcome {
  const report = unreadableReport(error);
  const result = report.verdict.startsWith("Not checked") ? "unknown" : "no";
  return {
    report: { ...report, ...withoutBackup(report.verdict, result) },
    results: [],
    baseline: options.baseline,
    isJob: options.isWatching === true,
  };
}

/** @param listing of the directory of backups that `path` names, if it does */
async function checkOne(path: string, listing: Listing | undefined, options: JobOptions, job: Job): Promise<Outcome> {
  const isDirectory = listing !== undefined;
  const isJob = options.isWatching === true || isDirectory;
  const { run, facts } = await examine(path, { ...options, now: job.now, isWatching: isJob });
  const { contents, dataMs } = facts;
  if (contents === undefined) {
    const report = { ...run.report, ...withoutBackup(run.report.verdict, "no") };
    return { report, results: ["fails"], baseline: job.baseline, isJob };
  }
  const { bytes, modifiedAt } = run.report.backup.file;
  const written = run.context.fileTime ?? { ms: job.now, source: "mtime" };
  const item = {
    ...facts,
    contents,
    name: listing?.backups[0]?.name ?? (path === "-" ? "standard input" : basename(path)),
    path,
    bytes,
    modifiedMs: Date.parse(modifiedAt) || job.now,
    written,
    taken: dataMs === undefined ? written : ({ ms: dataMs, source: "data" } as const),
    rememberedMs: undefined,
  };
  const others = isDirectory ? otherFiles(listing, contents.revision) : new Map<string, Result>();
  const { report, taken, baseline } = conclude(run, [item], others, job);
  return {
    report: isDirectory ? withUnchecked(report, listing) : report,
    results: ["restores"],
    newest: { ...contents, bytes, takenMs: taken?.ms },
    baseline,
    isJob,
  };
}
