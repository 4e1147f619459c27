/** Checks a directory of backups: which is the newest that will restore, and what has gone wrong between them. */
import { stat } from "node:fs/promises";
import { join } from "node:path";
import { plural } from "../../../base/text/numbers.ts";
import { visibleWord } from "../../../base/text/shell-quote.ts";
import type { SeriesReport, SeriesRow } from "../../../contract/backup-series.ts";
import type { CheckReport, Finding } from "../../../contract/backups.ts";
import { bySeverity, DAY_MS, findingsOf } from "../../findings/index.ts";
import { timeText } from "../../../kubernetes/server/objects/kube-object.ts";
import type { BackupOptions } from "../backup.ts";
import { type CheckOptions, configOf } from "../check/prepare.ts";
import { type CachePlace, SeriesCache } from "./cache.ts";
import { backupsBeside, DATA_DIRECTORY_RULE, uncountedDirectories } from "./data-directories.ts";
import { type Facts, readBackup } from "./facts.ts";
import { fileTimeOf } from "./file-time.ts";
import { type Entry, listBackups, type Listing } from "./listing.ts";
import { type Limits, SERIES_RULES } from "./rules.ts";
import { hasData, type Item, type Series, seriesOf } from "./series.ts";

export const SERIES_RULE_IDS: readonly string[] = [...Object.keys(SERIES_RULES), DATA_DIRECTORY_RULE];

export interface SeriesOptions extends BackupOptions, CheckOptions {
  /** without it, every backup is read */
  readonly cache?: CachePlace | undefined;
}

export interface CheckedSeries {
  readonly report: SeriesReport;
  /** Only if the directory stands for a data directory: what the report on that data directory says about `report`. */
  readonly summary?: Finding;
}

/** Bit rot changes no file time, so each run also reads one backup that no run has read for this long. */
const REREAD_AFTER_MS = 7 * DAY_MS;

/**
 * @returns undefined unless `root` is a directory with several backups, or with a backup and a data directory
 * @throws BackupError if it has too many files, or one of `configPaths` cannot be read; the signal's reason
 */
export async function checkSeries(root: string, options: SeriesOptions = {}): Promise<CheckedSeries | undefined> {
  if (root === "-" || (await stat(root).catch(() => undefined))?.isDirectory() !== true) return undefined;
  const { prefix, platform, configPaths, token, encryptionConfig, maxAgeMs, now = Date.now() } = options;
  const cache = new SeriesCache(options.cache, root, { prefix, platform, configPaths }, [token, encryptionConfig]);
  const listing = await listBackups(root, {
    ...options,
    knownContent: (name, signature) => cache.get(name, signature)?.content,
    onContent: (name, signature, content) => cache.update(name, { signature, content }),
  });
  if (listing === undefined) return undefined;
  // A pipe can be read only once, and the check of the data directory needs it.
  const config = listing.standsFor === undefined ? await configOf(options) : undefined;
  const entries = new Map(listing.backups.map((entry) => [entry.name, entry]));
  const items = new Map<string, Item>();
  const reports = new Map<string, CheckReport | undefined>();

  function add({ name, bytes, modifiedMs }: Entry, facts: Facts, rememberedMs?: number): void {
    const written = fileTimeOf(name, modifiedMs, now);
    const taken = facts.dataMs === undefined ? written : ({ ms: facts.dataMs, source: "data" } as const);
    items.set(name, { ...facts, name, path: join(root, name), bytes, written, taken, rememberedMs });
  }

  async function read(name: string): Promise<void> {
    const entry = entries.get(name)!;
    const fileTime = fileTimeOf(name, entry.modifiedMs, now);
    const { facts, report, isLasting } = await readBackup(join(root, name), entry, {
      ...options,
      config,
      configPaths: [],
      now,
      fileTime,
    });
    if (isLasting) cache.update(name, { signature: entry.signature, facts, readMs: now });
    else cache.forget(name);
    reports.set(name, report);
    add(entry, facts);
  }

  try {
    const unread: string[] = [];
    for (const entry of listing.backups) {
      const remembered = cache.get(entry.name, entry.signature);
      if (remembered?.facts === undefined) unread.push(entry.name);
      else {
        cache.update(entry.name, remembered);
        add(entry, remembered.facts, remembered.readMs);
      }
    }
    const [stalest] = [...items.values()].sort((a, b) => a.rememberedMs! - b.rememberedMs!);
    if (stalest !== undefined && now - stalest.rememberedMs! >= REREAD_AFTER_MS) unread.push(stalest.name);
    for (const name of unread) await read(name);
    // The backup that is named must have been read in this run. If it has rotted, the one before it is next.
    for (;;) {
      const series = seriesOf([...items.values()]);
      const newest = series.own.at(-1);
      if (newest?.rememberedMs === undefined)
        return conclude(root, listing, series, newest && reports.get(newest.name), { now, maxAgeMs });
      await read(newest.name);
    }
  } finally {
    // Also after a cancellation, so that a job with a time limit gets further each night.
    cache.save();
  }
}

/** @param named the report on the newest backup that will restore */
function conclude(
  root: string,
  { skipped, uncounted, standsFor }: Listing,
  series: Series,
  named: CheckReport | undefined,
  limits: Limits,
): CheckedSeries {
  const results = new Map(Object.entries(SERIES_RULES).map(([id, rule]) => [id, rule(series, limits)]));
  if (uncounted.length > 0) results.set(DATA_DIRECTORY_RULE, uncountedDirectories(root, uncounted));
  const findings = findingsOf(results);
  const report = { ...reportOf(series, named, findings), skipped };
  if (standsFor === undefined) return { report };
  const age = named?.findings.filter(({ rule }) => rule === "age") ?? [];
  const beside = backupsBeside(root, standsFor, series, [...age, ...findings], limits);
  return { report, summary: findingsOf([[DATA_DIRECTORY_RULE, beside]])[0]! };
}

function reportOf(series: Series, named: CheckReport | undefined, findings: Finding[]): Omit<SeriesReport, "skipped"> {
  const backups = series.items.map((item) => rowOf(item, series)).reverse();
  if (named === undefined) return { restores: false, verdict: whyNoneIsNamed(series), keep: [], findings, backups };
  const { path: newest, contents } = series.own.at(-1)!;
  const doubt = [...series.foreign].some(hasData)
    ? `, if your cluster is the one with ${contents.clusterMarks[0]!}`
    : "";
  return {
    ...named,
    verdict: `The newest backup that will restore is ${visibleWord(newest)}${doubt}. ${named.verdict}`,
    findings: [...findings, ...named.findings].sort(bySeverity),
    newest,
    backups,
  };
}

function whyNoneIsNamed({ items, clusters }: Series): string {
  if (clusters.length > 0) return "No backup is named, because it is not clear which cluster the directory belongs to.";
  const unknown = items.filter(({ state }) => state === "not-checked" || state === "being-written").length;
  return unknown === 0
    ? `None of the ${plural(items.length, "backup")} will restore.`
    : `No backup is known to restore: ${unknown} of ${items.length} could not be checked.`;
}

function rowOf(item: Item, { foreign }: Series): SeriesRow {
  const { name, state, detail, taken, bytes, contents, rememberedMs } = item;
  return {
    name,
    ...(foreign.has(item)
      ? { result: "other-cluster", detail: contents!.clusterMarks[0]! }
      : { result: state === "being-written" || state === "abandoned" ? "unfinished" : state, detail }),
    takenAt: timeText(taken.ms),
    timeSource: taken.source,
    bytes,
    ...(contents && { revision: contents.revision, objects: contents.objects }),
    ...(rememberedMs !== undefined && { rememberedFrom: timeText(rememberedMs) }),
  };
}
