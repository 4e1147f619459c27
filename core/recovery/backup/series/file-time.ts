/** When a file was written. Copying resets the modification time, but keeps a date in the name. */
import type { BackupTime } from "../../../contract/backup-series.ts";
import { DAY_MS } from "../../findings/index.ts";

/** 2027-01-02, 20270102_0304, 2027/01/02, 2027-01-02T03:04:05Z. Other orders of day and month are ambiguous. */
const DATE =
  /(?<!\d)(20\d\d)([-_./]?)(0[1-9]|1[0-2])\2(0[1-9]|[12]\d|3[01])(?:[-_T. /]?([01]\d|2[0-3])[-_:.]?([0-5]\d)(?:[-_:.]?([0-5]\d))?(Z)?)?(?!\d)/g;
/** Seconds since 1970, as K3s and RKE2 append them. */
const UNIX_TIME = /(?<![\da-z])(1[5-9]|2[0-4])\d{8}(?![\da-z])/gi;

/** @param name its path in the directory */
export function fileTimeOf(name: string, modifiedMs: number, now: number): BackupTime {
  const named = latestTimeIn(name);
  // A name can be up to a day ahead, because it has no time of day or is in another time zone.
  const isNamed = named !== undefined && (named < modifiedMs || (named > modifiedMs + 2 * DAY_MS && named <= now));
  return isNamed ? { ms: named, source: "name" } : { ms: modifiedMs, source: "mtime" };
}

/** A date without a time of day stands for the end of that day. */
export function latestTimeIn(name: string): number | undefined {
  const date = [...name.matchAll(DATE)].at(-1);
  if (date === undefined) {
    const seconds = name.match(UNIX_TIME)?.at(-1);
    return seconds === undefined ? undefined : Number(seconds) * 1000;
  }
  const [, year, , month, day, hour, minute, second = "00", zone = ""] = date;
  return Date.parse(
    `${year}-${month}-${day}T${hour === undefined ? "23:59:59" : `${hour}:${minute}:${second}`}${zone}`,
  );
}
