/** The report on a directory of backups. */
import { plural } from "../../../base/text/numbers.ts";
import { visibleWord } from "../../../base/text/shell-quote.ts";
import type { BackupTime, SeriesReport, SeriesRow, UncheckedFile } from "../../../contract/backups/series.ts";
import { findingsOf } from "../../findings/index.ts";
import { timeText } from "../../../kubernetes/server/objects/kube-object.ts";
import type { RuleRun } from "../check/index.ts";
import { type Baseline, newBaseline } from "./baseline.ts";
import { lossBetween } from "./collapse.ts";
import { conclude, type Conclusion } from "./conclude.ts";
import { uncountedDirectories } from "./data-directories.ts";
import type { Job } from "./job.ts";
import type { Listing } from "./listing.ts";
import { withoutBackup } from "./requirements.ts";
import { compareBackups, otherFiles } from "./rules.ts";
import { hasData, type Item, type Series } from "./series.ts";
import { isEncrypted, uncheckedCount } from "./unchecked.ts";

/** @param run of the newest backup that will restore */
export function seriesReport(
  root: string,
  listing: Listing,
  series: Series,
  run: RuleRun | undefined,
  job: Job,
): Omit<Conclusion, "report"> & { readonly report: SeriesReport } {
  const { skipped, uncounted } = listing;
  const named = series.own.at(-1);
  const results = new Map([...compareBackups(series, job), ...otherFiles(listing, named?.contents.revision)]);
  if (uncounted.length > 0) results.set("data-directory", uncountedDirectories(root, uncounted));
  const rows = (taken?: BackupTime): SeriesRow[] =>
    series.items.map((item) => rowOf(item === named && taken ? { ...item, taken } : item, series)).reverse();
  if (named === undefined || run === undefined) {
    if (job.memory !== undefined) results.set("memory", job.memory);
    const verdict = whyNoneIsNamed(series);
    const usability = withoutBackup(verdict, series.items.every(({ state }) => state === "fails") ? "no" : "unknown");
    const report = { restores: false, verdict, keep: [], findings: findingsOf(results), ...usability };
    return {
      report: { ...withUnchecked(report, listing), backups: rows(), skipped },
      taken: undefined,
      baseline: job.baseline ?? oldestCluster(series, job),
    };
  }
  const { report, taken, baseline } = conclude(run, series.own, results, job, series.isCollapsed);
  const doubt = [...series.foreign].some(hasData)
    ? `, if your cluster is the one with ${named.contents.clusterMarks[0]!}`
    : "";
  const subject = series.isCollapsed
    ? "The newest backup with the cluster's data"
    : "The newest backup that will restore";
  const verdict = `${subject} is ${visibleWord(named.path)}${doubt}. ${report.verdict}`;
  return {
    report: { ...withUnchecked({ ...report, verdict }, listing), newest: named.path, backups: rows(taken), skipped },
    taken,
    baseline,
  };
}

/** A wipe gives Kubernetes a new UID. Unless the earlier cluster is remembered, the new one passes after retention. */
function oldestCluster({ items, clusters }: Series, { now }: Job): Baseline | undefined {
  const compared = new Set<Item>(clusters.flat());
  const first = items.find((item) => compared.has(item) && hasData(item));
  const good = clusters
    .find((cluster) => cluster.some((item) => item === first))
    ?.findLast(({ contents }) => lossBetween(first!.contents!, contents, false) === "");
  if (good === undefined) return undefined;
  const { name, contents, taken } = good;
  const dating = { firstMs: Math.floor(taken.ms), isDated: taken.source !== "mtime", isLabel: false };
  return newBaseline({ name, contents, confirmedMs: now, ...dating });
}

export function withUnchecked<Report extends { readonly verdict: string }>(
  report: Report,
  { unchecked }: Listing,
): Report & { readonly unchecked: readonly UncheckedFile[] } {
  const verdict = unchecked.length === 0 ? report.verdict : `${report.verdict} ${uncheckedCount(unchecked)}.`;
  return { ...report, verdict, unchecked };
}

function whyNoneIsNamed({ items, clusters }: Series): string {
  if (clusters.length > 0) return "No backup is named, because it is not clear which cluster the directory belongs to.";
  if (items.every(isEncrypted))
    return `Not checked: ${items.length === 1 ? "the only backup is" : `all ${plural(items.length, "backup")} are`} encrypted.`;
  const unknown = items.filter(({ state }) => state === "not-checked" || state === "being-written").length;
  if (unknown > 0) return `No backup is known to restore: ${unknown} of ${items.length} could not be checked.`;
  return items.length === 1
    ? "The only backup will not restore."
    : `None of the ${plural(items.length, "backup")} will restore.`;
}

function rowOf(item: Item, { foreign, lost }: Series): SeriesRow {
  const { name, taken, bytes, contents, rememberedMs } = item;
  return {
    name,
    ...resultOf(),
    takenAt: timeText(taken.ms),
    timeSource: taken.source,
    bytes,
    ...(contents && { revision: contents.revision, objects: contents.objects }),
    ...(rememberedMs !== undefined && { rememberedFrom: timeText(rememberedMs) }),
  };

  function resultOf(): Pick<SeriesRow, "result" | "detail"> {
    const { state, detail } = item;
    if (foreign.has(item)) return { result: "other-cluster", detail: contents!.clusterMarks[0]! };
    if (lost.has(item)) return { result: "collapsed", detail: "" };
    if (state === "unread") return { result: "not-checked", detail };
    return { result: state === "being-written" || state === "abandoned" ? "unfinished" : state, detail };
  }
}
