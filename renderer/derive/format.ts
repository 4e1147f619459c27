/** Formats numbers, sizes and times for the UI. */
import { localTime, zoneAt } from "../../core/contract/backups/inferred-time.ts";

export { formatBytes as size, formatCount as count } from "../../core/base/text/numbers.ts";

export function milliseconds(ms: number): string {
  if (ms < 0.05) return "0 ms";
  if (ms < 10) return `${ms.toFixed(1)} ms`;
  return ms < 1000 ? `${Math.round(ms)} ms` : `${(ms / 1000).toFixed(1)} s`;
}

function two(n: number): string {
  return String(n).padStart(2, "0");
}

/** The window's time zone at that time: "UTC", "UTC+9" or "UTC-3:30". */
export function zone(at: number): string {
  return zoneAt(at).replace(/(?<=[+-])0|:00$/g, "");
}

const YEAR_9999 = Date.UTC(9999, 0);
/** Where each part ends in "2026-03-01 14:32:07.412". */
const ENDS = { date: 11, minute: 16, second: 19, millisecond: 23 } as const;

/**
 * Every time in the UI is formatted here, in the window's time zone.
 * @param named the zone that a table's header names. A time in that zone does not repeat it.
 */
function time(at: number, withDate: boolean, unit: "minute" | "second" | "millisecond", named?: string): string {
  // A recording or a backup can have any number where a time belongs.
  if (!(at >= 0 && at < YEAR_9999)) return "unknown time";
  const whole = `${localTime(at)}.${String(Math.floor(at) % 1000).padStart(3, "0")}`;
  const text = whole.slice(withDate ? 0 : ENDS.date, ENDS[unit]);
  return zone(at) === named ? text : `${text} ${zone(at)}`;
}

/** 14:32:07 UTC+9 */
export const clock = (at: number, named?: string): string => time(at, false, "second", named);

/** 14:32 UTC+9 */
export const clockMinute = (at: number): string => time(at, false, "minute");

/** 14:32:07.412 UTC+9 */
export const clockMs = (at: number, named?: string): string => time(at, false, "millisecond", named);

/** 2026-03-01 14:32:07 UTC+9 */
export const dateTime = (at: number, named?: string): string => time(at, true, "second", named);

/** A sentence of the backend has its times after a parenthesis, and in the zone of the backend's computer. */
export function withLocalTimes(sentence: string): string {
  return sentence.replace(
    /(?<=\()(\d{4}-\d\d-\d\d)[ T](\d\d:\d\d:\d\d)(?:Z| UTC([+-]\d\d:\d\d)?)(?=[ )])/g,
    (_, date: string, clockTime: string, offset: string = "Z") => dateTime(Date.parse(`${date}T${clockTime}${offset}`)),
  );
}

/** A duration as mm:ss, or as h:mm:ss from one hour on. */
export function span(ms: number): string {
  const seconds = Math.max(0, Math.floor(ms / 1000));
  const hours = Math.floor(seconds / 3600);
  const rest = `${two(Math.floor(seconds / 60) % 60)}:${two(seconds % 60)}`;
  return hours > 0 ? `${hours}:${rest}` : rest;
}
