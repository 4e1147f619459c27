/** When a file was written. Copying resets the modification time, but keeps a date in the name. */
import type { BackupTime } from "../../../contract/backups/series.ts";
import { DAY_MS } from "../../findings/index.ts";

const TIME_OF_DAY = String.raw`(?:[-_T. /]?([01]\d|2[0-3])[-_:.]?([0-5]\d)(?:[-_:.]?([0-5]\d))?(Z)?)?(?!\d)`;
/** 2027-01-02, 20270102_0304, 2027/01/02, 2027-01-02T03:04:05Z */
const YEAR_FIRST = new RegExp(
  String.raw`(?<!\d)(20\d\d)([-_./]?)(0[1-9]|1[0-2])\2(0[1-9]|[12]\d|3[01])${TIME_OF_DAY}`,
  "g",
);
/** 22-12-2026 or 12.22.2026 */
const YEAR_LAST = new RegExp(String.raw`(?<!\d)([0-3]\d)([-_.])([0-3]\d)\2(20\d\d)${TIME_OF_DAY}`, "g");
/** Seconds since 1970, as K3s, RKE2 and Gardener append them, or milliseconds. */
const UNIX_TIME = /(?<![\da-z])((?:1[5-9]|2[0-4])\d{8})(?:\d{3})?(?![\da-z])/gi;
/** The date of such a directory is the start of a period. */
const PERIOD = /(?<![a-z])(week|month)[-_ ]?(of[-_ ])?[\d._-]+\//gi;
/** Any other date is only a label too, if its files were modified on this many days. */
const LABEL_DAYS = 3;

const DAY_ORDERS = ["day-first", "month-first"] as const;
type DayOrder = (typeof DAY_ORDERS)[number];

export interface NamedFile {
  /** its path in the directory */
  readonly name: string;
  readonly modifiedMs: number;
}

export interface FileTime extends BackupTime {
  /** the time in its name, also if `ms` is the modification time; undefined if there is none, or it is only a label */
  readonly namedMs?: number | undefined;
}

/** The files of one directory tell how to read each other's names. @returns a time for each file */
export function fileTimesOf(files: readonly NamedFile[], now: number): FileTime[] {
  const named = namedTimes(files, now);
  const days = new Map<number | undefined, Set<number>>();
  for (const [at, { modifiedMs }] of files.entries())
    days.set(named[at], (days.get(named[at]) ?? new Set<number>()).add(Math.floor(modifiedMs / DAY_MS)));
  return files.map(({ modifiedMs }, at): FileTime => {
    const namedMs = named[at];
    if (namedMs === undefined || days.get(namedMs)!.size >= LABEL_DAYS) return { ms: modifiedMs, source: "mtime" };
    // A name can be up to a day ahead, because it has no time of day or is in another time zone.
    const isNamed = namedMs < modifiedMs || (namedMs > modifiedMs + 2 * DAY_MS && namedMs <= now);
    return isNamed ? { ms: namedMs, source: "name", namedMs } : { ms: modifiedMs, source: "mtime", namedMs };
  });
}

export function hasDate(name: string): boolean {
  return DAY_ORDERS.some((order) => timesIn(name, order).length > 0);
}

/** 04-01-2027 is read in the order that dates the most files, and then puts them closest to each other and to now. */
function namedTimes(files: readonly NamedFile[], now: number): (number | undefined)[] {
  const readings = DAY_ORDERS.map((order) => {
    // A node's name can have a date too, so the last time counts. A number that is far ahead is no time.
    const times = files.map(({ name }) =>
      timesIn(name.replace(PERIOD, ""), order).findLast((ms) => ms <= now + 2 * DAY_MS),
    );
    const known = times.filter((ms) => ms !== undefined).sort((a, b) => a - b);
    const [first = 0, last = 0] = [known[0], known.at(-1)];
    return { times, count: known.length, span: last - first, last };
  });
  return readings.sort((a, b) => b.count - a.count || a.span - b.span || b.last - a.last)[0]!.times;
}

/** In the order in which they end. A date without a time of day stands for the end of that day. */
function timesIn(name: string, order: DayOrder): number[] {
  const found: (readonly [end: number, ms: number])[] = [];
  const end = (match: RegExpExecArray): number => match.index + match[0].length;
  const parse = (date: string, [hour, minute, second = "00", zone = ""]: readonly (string | undefined)[]): number =>
    Date.parse(`${date}T${hour === undefined ? "23:59:59" : `${hour}:${minute}:${second}`}${zone}`);
  for (const match of name.matchAll(UNIX_TIME)) found.push([end(match), Number(match[1]) * 1000]);
  const dates = [...name.matchAll(YEAR_FIRST)];
  for (const match of dates) found.push([end(match), parse(`${match[1]}-${match[3]}-${match[4]}`, match.slice(5))]);
  // In 2027-01-02-2030, the last number is a time of day.
  for (const match of dates.length > 0 ? [] : name.matchAll(YEAR_LAST)) {
    const [month, day] = order === "day-first" ? [match[3], match[1]] : [match[1], match[3]];
    found.push([end(match), parse(`${match[4]}-${month}-${day}`, match.slice(5))]);
  }
  return found.sort((a, b) => a[0] - b[0]).flatMap(([, ms]) => (Number.isNaN(ms) ? [] : [ms]));
}
