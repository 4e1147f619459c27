/** Checks a directory of backups: which is the newest that will restore, and what has gone wrong between them. */
import { stat } from "node:fs/promises";
import { join } from "node:path";
import { plural } from "../../base/text/numbers.ts";
import { visibleWord } from "../../base/text/shell-quote.ts";
import type { SeriesReport, SeriesRow } from "../../contract/backup-series.ts";
import type { CheckReport } from "../../contract/backups.ts";
import { bySeverity, findingsOf } from "../../findings/result.ts";
import { DAY_MS } from "../../findings/thresholds.ts";
import { timeText } from "../../kubernetes/server/objects/kube-object.ts";
import type { BackupOptions } from "../backup.ts";
import { type CheckOptions, configOf } from "../check/prepare.ts";
import { type CachePlace, SeriesCache } from "./cache.ts";
import { type Facts, readBackup } from "./facts.ts";
import { fileTimeOf } from "./file-time.ts";
import { type Entry, listBackups } from "./listing.ts";
import { SERIES_RULES } from "./rules.ts";
import { type Item, type Series, seriesOf } from "./series.ts";

export const SERIES_RULE_IDS: readonly string[] = Object.keys(SERIES_RULES);

export interface SeriesOptions extends BackupOptions, CheckOptions {
  /** without it, every backup is read */
  readonly cache?: CachePlace | undefined;
}

/** Bit rot changes no file time, so each run also reads one backup that no run has read for this long. */
const REREAD_AFTER_MS = 7 * DAY_MS;

/**
 * @returns undefined unless `root` is a directory with several backups
 * @throws BackupError if it has too many files, or one of `configPaths` cannot be read; the signal's reason
 */
export async function checkSeries(root: string, options: SeriesOptions = {}): Promise<SeriesReport | undefined> {
  if (root === "-" || (await stat(root).catch(() => undefined))?.isDirectory() !== true) return undefined;
  const { prefix, platform, configPaths, token, encryptionConfig, now = Date.now() } = options;
  const cache = new SeriesCache(options.cache, root, { prefix, platform, configPaths }, [token, encryptionConfig]);
  const listing = await listBackups(root, {
    ...options,
    knownContent: (name, signature) => cache.get(name, signature)?.content,
    onContent: (name, signature, content) => cache.update(name, { signature, content }),
  });
  if (listing === undefined) return undefined;
  const config = await configOf(options);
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
        return { ...reportOf(series, newest && reports.get(newest.name), now), skipped: listing.skipped };
      await read(newest.name);
    }
  } finally {
    // Also after a cancellation, so that a job with a time limit gets further each night.
    cache.save();
  }
}

/** @param named the report on the newest backup that will restore */
function reportOf(series: Series, named: CheckReport | undefined, now: number): Omit<SeriesReport, "skipped"> {
  const findings = findingsOf(Object.entries(SERIES_RULES).map(([id, rule]) => [id, rule(series, now)]));
  const backups = series.items.map((item) => rowOf(item, series)).reverse();
  if (named === undefined) return { restores: false, verdict: whyNoneIsNamed(series), keep: [], findings, backups };
  const newest = series.own.at(-1)!.path;
  return {
    ...named,
    verdict: `The newest backup that will restore is ${visibleWord(newest)}. ${named.verdict}`,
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
