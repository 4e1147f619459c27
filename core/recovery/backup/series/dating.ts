/** The time of the named backup, if its data has no timestamp. The other backups and earlier runs can correct its file's time. */
import { visibleWord } from "../../../base/text/shell-quote.ts";
import type { BackupTime } from "../../../contract/backups/series.ts";
import { HOUR_MS, type Result } from "../../findings/index.ts";
import { DEFAULT_MAX_AGE_MS, NO_TIMESTAMPS } from "../check/rules/age.ts";
import { type Baseline, baselineText } from "./baseline.ts";
import type { Job } from "./job.ts";
import type { Restorable } from "./series.ts";

/** Without Kubernetes, an etcd may be written to only once a day. A nightly job can start a little early. */
export const IDLE_MS = 23.5 * HOUR_MS;
/** Files that were all modified within this time were probably copied. */
const COPY_MS = HOUR_MS;

export interface Dating extends Pick<Baseline, "firstMs" | "isDated" | "isLabel"> {
  readonly taken: BackupTime;
  readonly reason: string;
}

/** @param own the cluster's backups, of which the last is named @param baseline of the same cluster */
export function datingOf(own: readonly Restorable[], baseline: Baseline | undefined, job: Job): Dating {
  const named = own.at(-1)!;
  if (named.taken.source === "data")
    return { taken: named.taken, reason: "", firstMs: named.taken.ms, isDated: true, isLabel: false };
  const { revision } = named.contents;
  const same = baseline?.contents.revision === revision ? baseline : undefined;
  // If the last run is long ago, so may the new revision be.
  const isNew =
    baseline !== undefined &&
    same === undefined &&
    job.now - baseline.confirmedMs <= Math.max(job.maxAgeMs ?? 0, DEFAULT_MAX_AGE_MS);
  const { namedMs } = named.written;
  const isLabel = namedMs !== undefined && baseline?.namedMs === namedMs && (isNew || same?.isLabel === true);
  const fileTime: BackupTime = isLabel ? { ms: named.modifiedMs, source: "mtime" } : named.taken;
  const twin = own.find(({ contents }) => contents.revision === revision)!;
  // Files with one date in their names have no order of their own.
  const twinMs = twin.written.namedMs === namedMs && isLabel ? fileTime.ms : twin.taken.ms;
  const firstMs = Math.floor(Math.min(fileTime.ms, twinMs, same?.firstMs ?? Infinity));
  if (fileTime.ms - firstMs >= IDLE_MS && !job.ignored.includes("revision")) {
    const first = same !== undefined && same.firstMs < twinMs ? baselineText(same) : visibleWord(twin.name);
    const reason = `it has revision ${revision}, like ${first}`;
    return { taken: { ms: firstMs, source: "revision" }, reason, firstMs, isDated: true, isLabel };
  }
  const isDated = isNew || same?.isDated === true || !areCopies(own);
  const reason = isNew ? `its revision differs from that of ${baselineText(baseline)}` : NO_TIMESTAMPS;
  return { taken: fileTime, reason, firstMs, isDated, isLabel };
}

/** Whether nothing but the time of one copy operation dates these backups. */
function areCopies(own: readonly Restorable[]): boolean {
  const [first, last] = [own[0]!, own.at(-1)!];
  return (
    own.every(({ taken, written }) => taken.source === "mtime" && written.namedMs === undefined) &&
    first.contents.revision !== last.contents.revision &&
    own.every(({ modifiedMs }) => Math.abs(modifiedMs - last.modifiedMs) < COPY_MS)
  );
}

export const UNKNOWN_AGE: Result = {
  status: "warning",
  message:
    "The backup's age is unknown: all files were modified within an hour, as after a copy, and neither their names nor their data have a date.",
  fix: "Put the date into the names, or keep the files' times when you copy them (cp -p, rsync -t). The next run dates a backup that has a new revision.",
  caveat: "its age is unknown",
};
