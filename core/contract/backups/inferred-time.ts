/** An inferred time as the command line and the UI show it, in this computer's time zone. */
import type { InferredTime } from "./history.ts";

/** "2026-03-01 14:05:30" */
export function localTime(ms: number): string {
  const local = new Date(ms - new Date(ms).getTimezoneOffset() * 60_000);
  return local.toISOString().slice(0, 19).replace("T", " ");
}

/** "UTC", or "UTC+01:00" */
export function zoneAt(ms: number): string {
  const minutes = -new Date(ms).getTimezoneOffset();
  const offset = new Date(Math.abs(minutes) * 60_000).toISOString().slice(11, 16);
  return minutes === 0 ? "UTC" : `UTC${minutes < 0 ? "-" : "+"}${offset}`;
}

/** "2026-03-01 14:05:30 UTC+01:00" */
export const zonedTime = (ms: number): string => `${localTime(ms)} ${zoneAt(ms)}`;

/** "2026-03-01 14:05:30 ±3s", or a time followed by "or later" or "or earlier" */
export function timeText({ estimate, earliest, latest }: InferredTime, format = localTime): string {
  if (earliest === null && latest === null) return `${format(Date.parse(estimate))} ±?`;
  if (latest === null) return `${format(Date.parse(earliest!))} or later`;
  if (earliest === null) return `${format(Math.ceil(Date.parse(latest) / 1000) * 1000)} or earlier`;
  const shown = Math.round(Date.parse(estimate) / 1000) * 1000;
  const seconds = Math.ceil(Math.max(shown - Date.parse(earliest), Date.parse(latest) - shown) / 1000);
  return `${format(shown)} ±${seconds < 120 ? `${seconds}s` : `${Math.ceil(seconds / 60)}m`}`;
}
