/** The rules that compare the backups of a directory. */
import { formatCount, plural } from "../../../base/text/numbers.ts";
import { visibleWord } from "../../../base/text/shell-quote.ts";
import { HOUR_MS, notChecked, type Result } from "../../findings/index.ts";
import { timeText } from "../../../kubernetes/server/objects/kube-object.ts";
import { duration } from "../check/rules/age.ts";
import { NODE_SKEW_MS } from "../check/write-time.ts";
import { acceptance, COLLAPSE_THRESHOLD, collapseError, DROP_THRESHOLD, dropBetween } from "./collapse.ts";
import { IDLE_MS } from "./dating.ts";
import { deltas } from "./deltas.ts";
import type { Job } from "./job.ts";
import type { Listing } from "./listing.ts";
import { findGaps, GAP_FACTOR, RUN_MS } from "./schedule.ts";
import { hasData, type Item, type Restorable, type Series } from "./series.ts";
import { decryptionCommand, isEncrypted, operand, unchecked } from "./unchecked.ts";

/** Less than a day, so that a nightly job reports each problem for one night. */
const RECENT_MS = 20 * HOUR_MS;
/** A copy of a backup, such as latest.db, has the same revision, but is written sooner than this. */
const STALL_MS = HOUR_MS;

interface Problem {
  readonly text: string;
  /** A problem that later backups have left behind must not fail the job until it is rotated out. */
  readonly isRecent: boolean;
}

/** By ID, which scripts and alerts rely on. */
const COMPARISONS = {
  "failed-backups": failedBackups,
  cluster,
  collapse,
  schedule,
  revision,
  "object-drop": objectDrop,
} satisfies Readonly<Record<string, (series: Series, job: Job) => Result>>;
const OTHER_RULE_IDS = ["deltas", "unchecked", "data-directory", "memory"] as const;

export type SeriesRuleId = keyof typeof COMPARISONS | (typeof OTHER_RULE_IDS)[number];
export const SERIES_RULE_IDS: readonly string[] = [...Object.keys(COMPARISONS), ...OTHER_RULE_IDS];

export function compareBackups(series: Series, job: Job): Map<string, Result> {
  return new Map(Object.entries(COMPARISONS).map(([id, rule]) => [id, rule(series, job)]));
}

/** The rules on the files that have no row. @param namedRevision undefined if no backup is named */
export function otherFiles(listing: Listing, namedRevision: number | undefined): Map<string, Result> {
  const results = {
    deltas: deltas(listing.deltas, namedRevision ?? Infinity),
    unchecked: unchecked(listing.unchecked),
  };
  return new Map(
    Object.entries(results).flatMap(([id, result]) => (result === undefined ? [] : [[id, result] as const])),
  );
}

const nameOf = ({ name }: Item): string => visibleWord(name);
const pathOf = ({ path }: Item): string => operand(path);
const isRecent = (ms: number, { own }: Series): boolean => ms > (own.at(-1)?.taken.ms ?? 0) - RECENT_MS;
const successive = (items: readonly Restorable[]): [Restorable, Restorable][] =>
  items.slice(1).map((item, at) => [items[at]!, item]);

/** @param problems the oldest first */
function report(problems: readonly Problem[], result: Omit<Result, "status">): Result {
  const status = problems.some((problem) => problem.isRecent) ? "warning" : "info";
  return { status, evidence: problems.map(({ text }) => text).reverse(), ...result };
}

/** Whether it comes after the backup to restore, or there is none. */
function isNewest(item: Item, { items, own }: Series): boolean {
  return own.length === 0 || items.lastIndexOf(item) > items.lastIndexOf(own.at(-1)!);
}

function failedBackups(series: Series): Result {
  const finished = series.items.filter(({ state }) => state !== "being-written" && state !== "unread");
  const failed = finished.filter(({ state }) => state !== "restores");
  const last = failed.at(-1);
  if (last === undefined)
    return finished.length === 0
      ? notChecked("Failed backups", "a finished backup")
      : { status: "passed", message: `None of ${plural(finished.length, "backup")} has failed.` };
  const outcomes = new Set(
    failed.map(({ state }) => (state === "not-checked" ? "could not be checked" : "will not restore")),
  );
  const includesNewest = isNewest(last, series) && (series.own.length > 0 || last === finished.at(-1));
  const result = report(
    failed.map((item) => ({ text: `${nameOf(item)}: ${item.detail}`, isRecent: isRecent(item.taken.ms, series) })),
    {
      message: `${formatCount(failed.length)} of ${plural(finished.length, "backup")} ${[...outcomes].join(" or ")}${includesNewest ? ", including the newest" : ""}.`,
      fix: isEncrypted(last)
        ? `The check cannot decrypt a backup. Decrypt the newest backup into the check, with your other options: ${decryptionCommand(last)}`
        : `Read the log of the backup job. For details: quorum-lab backup check ${pathOf(last)}`,
    },
  );
  return includesNewest ? { ...result, status: "error" } : result;
}

function cluster(series: Series): Result {
  const { clusters, own, foreign } = series;
  const markOf = (item: Restorable): string => item.contents.clusterMarks[0]!;
  if (clusters.flat().length < 2) return notChecked("Cluster", "two backups that restore");
  if (clusters.length === 1) return { status: "passed", message: `All are of one cluster (${markOf(own.at(-1)!)}).` };
  const evidence = clusters.map(
    (all) => `${markOf(all.at(-1)!)}: ${plural(all.length, "backup")}, of which the newest is ${nameOf(all.at(-1)!)}`,
  );
  const common = {
    evidence,
    threshold:
      "the directory belongs to the cluster that has the oldest backup, and at least twice as many as any other",
    fix: `If etcd was wiped, copy the earlier backups to a safe place before your retention deletes them. Otherwise, keep each cluster's backups in a directory of its own. If the cluster was rebuilt, ${acceptance(latestChange(series))}`,
  };
  if (own.length === 0)
    return {
      status: "error",
      message: `The backups are of ${clusters.length} clusters, and it is not clear which is yours.`,
      ...common,
    };
  const all = [...foreign];
  const includesNewest = isNewest(
    series.items.findLast((item) => foreign.has(item))!,
    series,
  );
  // The outvoted cluster may be the user's, whose job has stopped. So the age of its backups excuses nothing.
  const isError = includesNewest || all.some(hasData);
  return {
    status: isError ? "error" : all.some(({ taken }) => isRecent(taken.ms, series)) ? "warning" : "info",
    message: `${plural(all.length, "backup is", "backups are")} of another cluster${includesNewest ? ", including the newest" : ""}.`,
    ...common,
  };
}

/** The time from which all backups are of one cluster. */
function latestChange({ items, clusters }: Series): number {
  const compared = new Set<Item>(clusters.flat());
  const all = items.filter((item) => compared.has(item));
  const last = new Set<Item>(clusters.find((backups) => backups.includes(all.at(-1) as Restorable)));
  return all[all.findLastIndex((item) => !last.has(item)) + 1]!.taken.ms;
}

function collapse(series: Series): Result {
  const { own, lost, clusters } = series;
  if (own.length + lost.size < 2) return notChecked("Collapse", "two backups of one cluster that restore");
  if (lost.size === 0) return { status: "passed", message: "No backup has lost the data of the backup before it." };
  const evidence = [...lost].map(([item, loss]) => `${nameOf(item)} ${loss}`).reverse();
  const all = clusters[0]!;
  const good = all.findLastIndex((item) => !lost.has(item));
  if (good < all.length - 1) return collapseError(evidence, nameOf(all[good]!), all[good + 1]!.taken.ms);
  return {
    status: "info",
    message: `${plural(lost.size, "older backup lacks", "older backups lack")} the cluster's data, which later backups have again.`,
    evidence,
    threshold: COLLAPSE_THRESHOLD,
  };
}

function schedule(series: Series, { now, maxAgeMs }: Job): Result {
  if (series.own.length === 0 && series.clusters.length > 0)
    return notChecked("Schedule", "the backups of one cluster");
  // A failed backup shows that the job ran, and another rule reports it.
  const times = series.items.filter((item) => !series.foreign.has(item)).map(({ taken }) => taken.ms);
  const gaps = findGaps(
    times.toSorted((a, b) => a - b),
    now,
  );
  if (gaps === undefined) return notChecked("Schedule", "backups from more runs of the job");
  if (gaps.length === 0) return { status: "passed", message: "The schedule has no gap." };
  const problems = gaps.map(({ from, to, usualMs }) => ({
    text: `no backup for ${duration(to - from)}, from ${timeText(from)} ${to === now ? "until now" : `to ${timeText(to)}`}; before that, one every ${duration(usualMs)}`,
    isRecent: to > times.at(-1)! - RECENT_MS,
  }));
  const hasStopped = gaps.at(-1)!.to === now;
  const result = report(problems, {
    message: `The schedule has ${plural(gaps.length, "gap")}${hasStopped ? ", and the next backup is overdue" : ""}.`,
    threshold: `a pause ${GAP_FACTOR} times as long as those before it, unless it is a weekend or recurs`,
    fix: "Find out why the backup job did not run, or what deleted its files.",
  });
  // With --max-age, the user has said how late a backup may be.
  return hasStopped && maxAgeMs === undefined ? { ...result, status: "error" } : result;
}

function revision(series: Series): Result {
  const { own } = series;
  if (own.length < 2) return notChecked("Revision", "two backups of one cluster that restore");
  const [stalls, setbacks] = [stalledRevisions(own), lowerRevisions(series)];
  if (stalls.length + setbacks.length === 0) {
    const [first, last] = [own[0]!.contents.revision, own.at(-1)!.contents.revision];
    return first < last
      ? { status: "passed", message: `The revision advanced from ${first} to ${last}.` }
      : notChecked("Revision", "backups that were written further apart");
  }
  const kinds = [
    ...(stalls.length > 0
      ? [
          [
            "stopped advancing",
            "Unless nothing writes to this etcd, the job reads a member that is cut off, or copies an old file.",
          ],
        ]
      : []),
    ...(setbacks.length > 0
      ? [["went back", "Unless the cluster was restored, the job reads a member that lags behind."]]
      : []),
  ];
  return report([...stalls, ...setbacks], {
    message: `The revision ${kinds.map(([what]) => what).join(", and ")}.`,
    fix: `${kinds.map(([, cause]) => cause).join(" ")} Compare the members' revisions: etcdctl endpoint status --cluster -w json`,
  });
}

/** By the times of the files, because the timestamps in the data stand still too. */
function stalledRevisions(own: readonly Restorable[]): Problem[] {
  const written = own.toSorted((a, b) => a.written.ms - b.written.ms);
  const firstWith = new Map(written.toReversed().map((item) => [item.contents.revision, item]));
  return written.flatMap((item) => {
    const first = firstWith.get(item.contents.revision)!;
    const apart = item.written.ms - first.written.ms;
    // Kubernetes writes all the time. A name and a modification time can be hours apart for one backup.
    const isExact = item.contents.isKubernetes && item.written.source === first.written.source;
    if (apart < (isExact ? STALL_MS : IDLE_MS)) return [];
    const text = `${nameOf(item)} has revision ${item.contents.revision}, like ${nameOf(first)} from ${duration(apart)} earlier`;
    return [{ text, isRecent: item.written.ms > written.at(-1)!.written.ms - RECENT_MS }];
  });
}

function lowerRevisions(series: Series): Problem[] {
  return successive(series.own).flatMap(([before, item]) => {
    // The members' backups of one run can be written in any order.
    const tolerance = before.taken.source === "data" && item.taken.source === "data" ? NODE_SKEW_MS : RUN_MS;
    if (item.contents.revision >= before.contents.revision || item.taken.ms - before.taken.ms <= tolerance) return [];
    const text = `${nameOf(item)} has revision ${item.contents.revision}, after ${before.contents.revision} in ${nameOf(before)}`;
    return [{ text, isRecent: isRecent(item.taken.ms, series) }];
  });
}

function objectDrop(series: Series): Result {
  if (series.own.length < 2) return notChecked("Object count", "two backups of one cluster that restore");
  const drops = successive(series.own).filter(([before, item]) => dropBetween(before.contents, item.contents) !== "");
  if (drops.length === 0) return { status: "passed", message: "The number of objects has no sudden drop." };
  const problems = drops.map(([before, item]) => ({
    text: `${nameOf(item)} ${dropBetween(before.contents, item.contents)} in ${nameOf(before)}`,
    isRecent: isRecent(item.taken.ms, series),
  }));
  const [before, after] = drops.at(-1)!;
  return report(problems, {
    message: "The number of objects dropped suddenly.",
    threshold: DROP_THRESHOLD,
    fix: `Keep a copy of ${nameOf(before)} until you know what was deleted: quorum-lab backup diff ${pathOf(before)} ${pathOf(after)}`,
  });
}
