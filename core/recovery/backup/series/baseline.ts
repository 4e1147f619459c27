/**
 * What a nightly job remembers: the last backup that had the cluster's data. Retention soon deletes that backup, and
 * the directory then looks like that of a healthy, smaller cluster.
 */
import * as v from "valibot";
import { InputError } from "../../../base/platform/input-text.ts";
import { LaterFormatError, parseVersionedJson } from "../../../base/platform/versioned-json.ts";
import { finite } from "../../../base/schema/fields.ts";
import type { Infer } from "../../../base/schema/validate.ts";
import { visibleWord } from "../../../base/text/shell-quote.ts";
import type { Result } from "../../findings/index.ts";
import { timeText } from "../../../kubernetes/server/objects/kube-object.ts";
import { acceptance, collapseError, DROP_THRESHOLD, dropBetween, lossBetween } from "./collapse.ts";
import type { Contents } from "./facts.ts";
import type { Restorable } from "./series.ts";

const VERSION = 1;

const whole = v.pipe(v.number(), v.safeInteger());

/** This is a stored format. Like the cache, it has no key and no value of a backup. */
const schema = v.object({
  version: v.literal(VERSION),
  name: v.string(),
  contents: v.object({
    revision: whole,
    objects: whole,
    clusterMarks: v.pipe(v.array(v.string()), v.nonEmpty()),
    isKubernetes: v.optional(v.boolean(), false),
    sample: v.array(v.tuple([finite, finite])),
  } satisfies Record<keyof Contents, v.GenericSchema>),
  /** the last run that found this data */
  confirmedMs: whole,
  /** the time of the first backup with this revision */
  firstMs: whole,
  /** false if that time may be the time of a copy */
  isDated: v.optional(v.boolean(), false),
  /** the time in its name, and whether backups of later days have had the same time in their names */
  namedMs: v.optional(finite),
  isLabel: v.optional(v.boolean(), false),
  /** A later backup has lost this data. */
  isLost: v.exactOptional(v.boolean()),
  /** the lower revision of a later backup */
  behind: v.exactOptional(finite),
});

export type Baseline = Infer<typeof schema>;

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
  try {
    return { baseline: parseVersionedJson(text, file, { version: VERSION, schema }) };
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    return {
      damage: error instanceof LaterFormatError ? error.message : `the remembered backup in ${file} is damaged`,
    };
  }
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
