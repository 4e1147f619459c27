/** Times as the user types and reads them, in this computer's time zone. */
import { parseSpan } from "../../../base/schedule/time-span.ts";
import { localTime } from "../../../contract/backups/inferred-time.ts";

export { timeText, zoneAt, zonedTime } from "../../../contract/backups/inferred-time.ts";

export const TIME_FORMS = "14:05, 2026-03-01 14:05:30, 2026-03-01T13:05:30Z, or 30m for 30 minutes ago";

const TIME = /^(?:(\d{4})-(\d\d)-(\d\d)[T ])?(\d\d?):([0-5]\d)(?::([0-5]\d)(\.\d+)?)? ?(Z|UTC|[+-]\d\d:?[0-5]\d)?$/i;

/**
 * @param dayMs a time without a date is on the day of this time
 * @returns undefined if it is not one of `TIME_FORMS`
 */
export function parseTime(text: string, dayMs: number, now = Date.now()): number | undefined {
  const span = /^-?((?:\d+(?:\.\d+)?[smhdw])+)(?: ago)?$/.exec(text.trim())?.[1];
  // No history is older than 1970, and a `Date` cannot hold every earlier time.
  if (span !== undefined) return Math.max(0, now - parseSpan(span)!);
  const [, year, month, day, hour, minute, second = "00", fraction = "", zone] = TIME.exec(text.trim()) ?? [];
  if (hour === undefined || Number(hour) > 23) return undefined;
  const offset = zone?.replace(/^(Z|UTC)$/i, "+00:00").replace(/^(...)(\d\d)$/, "$1:$2");
  const offsetMs = offset === undefined ? undefined : -Date.parse(`1970-01-01T00:00:00${offset}`);
  if (Number.isNaN(offsetMs)) return undefined;
  const today = offsetMs === undefined ? localTime(dayMs) : new Date(dayMs + offsetMs).toISOString();
  const date = year === undefined ? today.slice(0, 10) : `${year}-${month}-${day}`;
  // Date.parse takes February 30 for a day in March.
  if (new Date(`${date}T00:00Z`).toJSON()?.slice(0, 10) !== date) return undefined;
  return Date.parse(`${date}T${hour.padStart(2, "0")}:${minute}:${second}${fraction.slice(0, 4)}${offset ?? ""}`);
}
