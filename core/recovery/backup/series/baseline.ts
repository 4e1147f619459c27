/**
 * What a nightly job remembers: the last backup that had the cluster's data. Retention soon deletes that backup, and
 * the directory then looks like that of a healthy, smaller cluster.
 */
import { isPlainObject } from "../../../base/proto/plain-object.ts";
import { visibleWord } from "../../../base/text/shell-quote.ts";
import { laterFormat } from "../../../base/schema/later-format.ts";
import type { Result } from "../../findings/index.ts";
import { timeText } from "../../../kubernetes/server/objects/kube-object.ts";
import { acceptance, collapseError, DROP_THRESHOLD, dropBetween, lossBetween } from "./collapse.ts";
import type { Contents } from "./facts.ts";
import type { Restorable } from "./series.ts";

const VERSION = 1;

/** This is a stored format. Like the cache, it has no key and no value of a backup. */
export interface Baseline {
  readonly version: typeof VERSION;
  readonly name: string;
  readonly contents: Contents;
  /** the last run that found this data */
  readonly confirmedMs: number;
  /** the time of the first backup with this revision */
  readonly firstMs: number;
  /** false if that time may be the time of a copy */
  readonly isDated: boolean;
  /** the time in its name, and whether backups of later days have had the same time in their names */
  readonly namedMs?: number | undefined;
  readonly isLabel: boolean;
  /** A later backup has lost this data. */
  readonly isLost?: boolean;
  /** the lower revision of a later backup */
  readonly behind?: number;
}

export interface Comparison {
  /** by rule ID */
  readonly problem?: readonly [rule: string, result: Result];
  /** With a lasting problem, the next run must compare with the same backup. */
  readonly kept?: Baseline;
}

export function newBaseline(fields: Omit<Baseline, "version">): Baseline {
  return { version: VERSION, ...fields };
}

/** What a file has kept from earlier runs. Both fields are absent if no run has found a backup with data. */
export interface Recalled {
  readonly baseline?: Baseline | undefined;
  /** a sentence that names the file */
  readonly damage?: string | undefined;
}

/** @param file names the text's source */
export function recall(text: string, file: string): Recalled {
  const damaged = { damage: `the remembered backup in ${file} is damaged` };
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    return damaged;
  }
  if (!isPlainObject(value)) return damaged;
  // `of` says which directory a file is about, and is no part of the baseline.
  const { of: _, ...fields } = value;
  const later = laterFormat(fields["version"], VERSION);
  if (later !== "") return { damage: `${file} ${later}` };
  const isValid =
    fields["version"] === VERSION &&
    typeof fields["name"] === "string" &&
    [fields["confirmedMs"], fields["firstMs"]].every((one) => Number.isSafeInteger(one)) &&
    isContents(fields["contents"]);
  return isValid ? { baseline: fields as unknown as Baseline } : damaged;
}

function isContents(value: unknown): boolean {
  if (!isPlainObject(value)) return false;
  const { revision, objects, clusterMarks, sample } = value;
  return (
    [revision, objects].every((one) => Number.isSafeInteger(one)) &&
    Array.isArray(clusterMarks) &&
    [clusterMarks[0], ...(clusterMarks as unknown[])].every((one) => typeof one === "string") &&
    Array.isArray(sample) &&
    sample.every((pair) => Array.isArray(pair))
  );
}

export function isSameCluster({ contents }: Baseline, { clusterMarks }: Contents): boolean {
  return clusterMarks.some((mark) => contents.clusterMarks.includes(mark));
}

export function hasDataOf(baseline: Baseline, contents: Contents): boolean {
  return isSameCluster(baseline, contents) && lossBetween(baseline.contents, contents, baseline.isLost === true) === "";
}

export function baselineText({ name, confirmedMs }: Baseline): string {
  return `${visibleWord(name)}, which the check saw at ${timeText(confirmedMs)}`;
}

export function compareWithBaseline(baseline: Baseline, { name, contents, taken }: Restorable): Comparison {
  const [named, earlier] = [visibleWord(name), baselineText(baseline)];
  const sinceMs = Math.max(taken.ms, baseline.firstMs + 1000);
  if (!isSameCluster(baseline, contents)) {
    const result: Result = {
      status: "error",
      message: "The backup is of another cluster than the backups of earlier runs.",
      evidence: [`${named}: ${contents.clusterMarks[0]!}`, `${earlier}: ${baseline.contents.clusterMarks[0]!}`],
      fix: `Find out whether etcd was wiped, or the job reads another server. If the cluster was rebuilt, ${acceptance(sinceMs)}`,
      caveat: "it is of another cluster than the earlier backups",
    };
    return { problem: ["cluster", result], kept: baseline };
  }
  const loss = lossBetween(baseline.contents, contents, baseline.isLost === true);
  if (loss !== "") {
    const result = collapseError(
      [`${named} ${loss}`, `The last backup with the data was ${earlier}`],
      "any earlier backup",
      sinceMs,
    );
    return {
      problem: ["collapse", { ...result, caveat: "it lacks the data of the earlier backups" }],
      kept: { ...baseline, isLost: true },
    };
  }
  // A cluster that was restored goes on from the lower revision. A stale server and a repeated file do not.
  if (contents.revision >= baseline.contents.revision || contents.revision > (baseline.behind ?? Infinity)) {
    const drop = dropBetween(baseline.contents, contents);
    const result: Result = {
      status: "warning",
      message: "The number of objects dropped suddenly.",
      evidence: [`${named} ${drop} in ${earlier}`],
      threshold: DROP_THRESHOLD,
      fix: "Keep a copy of any earlier backup until you know what was deleted.",
    };
    return drop === "" ? {} : { problem: ["object-drop", result] };
  }
  const result: Result = {
    status: "warning",
    message: "The revision went back, and has not advanced since.",
    evidence: [`${named} has revision ${contents.revision}, after ${baseline.contents.revision} in ${earlier}`],
    fix: "Unless the cluster was restored, the job reads a member that lags behind, or copies an old file. Compare the members' revisions: etcdctl endpoint status --cluster -w json",
    caveat: "an earlier backup had newer data",
  };
  return { problem: ["revision", result], kept: { ...baseline, behind: contents.revision } };
}
