/** The rule on a backup's age. Copying a file resets its modification time, so the times in the data come first. */
import type { BackupTime } from "../../../../contract/backups/series.ts";
import { argument, DAY_MS, HOUR_MS, notChecked, type Result } from "../../../findings/index.ts";
import { humanDuration } from "../../../../kubernetes/schema/durations.ts";
import { timeText } from "../../../../kubernetes/server/objects/kube-object.ts";
import type { CheckContext } from "../context.ts";
import { CLOCK_SKEW_MS, dataTime } from "../write-time.ts";

/** The limit of a job without --max-age, as in the example alerts. */
export const DEFAULT_MAX_AGE_MS = 36 * HOUR_MS;

export const duration = (ms: number): string => humanDuration(Math.max(0, Math.floor(ms / 1000)));

export const TIME_SOURCES: Readonly<Record<BackupTime["source"], string>> = {
  data: "the newest timestamp in its data",
  name: "the date in its name",
  mtime: "the file's modification time",
  revision: "the first backup with the same revision",
};

export const NO_TIMESTAMPS =
  "the data has no timestamps, or they are later than the file. A copy can reset the time of a file, so the data may be older";

export function age(context: CheckContext): Result {
  const { fileTime, isWatching } = context;
  const written = dataTime(context);
  if (written !== undefined) return ageOf({ ms: written.ms, source: "data" }, written.source, context);
  if (fileTime !== undefined) return ageOf(fileTime, NO_TIMESTAMPS, context);
  const result = notChecked("Age", "a file instead of a pipe, because the data has no usable timestamp");
  // A job that asks for a recent backup must not pass without one.
  return !isWatching
    ? result
    : {
        status: "error",
        message: "The backup's age is unknown: a pipe has no time, and the data has no usable timestamp.",
        fix: "Pass the file. Decrypt an encrypted backup to a private file with the backup's date in its name.",
      };
}

/** @param reason where the time comes from */
export function ageOf(taken: BackupTime, reason: string, { backup, now, maxAgeMs, isWatching }: CheckContext): Result {
  const takenMs = taken.ms;
  if (takenMs > now + CLOCK_SKEW_MS)
    return {
      status: isWatching ? "error" : "warning",
      message: `The backup's age is unknown: ${TIME_SOURCES[taken.source]} is in the future (${timeText(takenMs)}).`,
      fix: "Correct the clock of this computer, or of the computer that wrote the file. Then take a new backup, and move this file away.",
    };
  const old = `${duration(now - takenMs)} old`;
  const message = `The backup is ${old} (${timeText(takenMs)}), by ${TIME_SOURCES[taken.source]}.`;
  const evidence = [reason];
  if (!isWatching)
    return now - takenMs <= DAY_MS
      ? { status: "passed", message, evidence }
      : {
          status: "info",
          message,
          evidence,
          fix: `To make an old backup an error in a scheduled job: quorum-lab backup check ${argument(backup.summary.file.name)} --max-age 36h`,
        };
  const limitMs = maxAgeMs ?? DEFAULT_MAX_AGE_MS;
  const threshold = `${duration(limitMs)} (${maxAgeMs === undefined ? "the default of " : ""}--max-age)`;
  if (now - takenMs <= limitMs) return { status: "passed", message, evidence, threshold };
  return {
    status: "error",
    message:
      maxAgeMs === undefined
        ? `${message} The default limit is ${duration(limitMs)}; --max-age sets another limit.`
        : message,
    evidence,
    threshold,
    fix:
      taken.source === "revision"
        ? "Find out why the backup job writes the same data again. If nothing writes to this etcd for days, add --ignore revision."
        : "Find out why the backup job has not written a newer one, and take one now: etcdctl snapshot save new.db",
    caveat: `it is ${old}`,
  };
}
