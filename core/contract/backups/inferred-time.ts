/** An inferred time as the command line and the UI show it, in this computer's time zone. */
import type { InferredTime } from "./history.ts";

/** "2026-03-01 14:05:30" */
export function localTime(ms: number): string {
  const local = new Date(ms - new Date(ms).getTimezoneOffset() * 60_000);
  return local.toISOString().slice(0, 19).replace("T", " ");
}

/** "2026-03-01 14:05:30 ±3s", or a time followed by "or later" or "or earlier" */
export function timeText({ estimate, earliest, latest }: InferredTime): string {
  if (earliest === null && latest === null) return `${localTime(Date.parse(estimate))} ±?`;
  if (latest === null) return `${localTime(Date.parse(earliest!))} or later`;
  if (earliest === null) return `${localTime(Math.ceil(Date.parse(latest) / 1000) * 1000)} or earlier`;
  const shown = Math.round(Date.parse(estimate) / 1000) * 1000;
  const seconds = Math.ceil(Math.max(shown - Date.parse(earliest), Date.parse(latest) - shown) / 1000);
  return `${localTime(shown)} ±${seconds < 120 ? `${seconds}s` : `${Math.ceil(seconds / 60)}m`}`;
}
