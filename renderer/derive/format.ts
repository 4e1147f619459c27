/** Formats numbers, sizes and times for the UI. */

export { formatBytes as size, formatCount as count } from "../../core/base/text/numbers.ts";

export function milliseconds(ms: number): string {
  if (ms < 0.05) return "0 ms";
  if (ms < 10) return `${ms.toFixed(1)} ms`;
  return ms < 1000 ? `${Math.round(ms)} ms` : `${(ms / 1000).toFixed(1)} s`;
}

function two(n: number): string {
  return String(n).padStart(2, "0");
}

/** Wall time of day: 14:32:07. */
export function clock(at: number): string {
  const date = new Date(at);
  return `${two(date.getHours())}:${two(date.getMinutes())}:${two(date.getSeconds())}`;
}

/** Wall time of day to the minute: 14:32. */
export function clockMinute(at: number): string {
  return clock(at).slice(0, 5);
}

/** 14:32:07.412 */
export function clockMs(at: number): string {
  return `${clock(at)}.${String(Math.floor(at) % 1000).padStart(3, "0")}`;
}

/** A duration as mm:ss, or as h:mm:ss from one hour on. */
export function span(ms: number): string {
  const seconds = Math.max(0, Math.floor(ms / 1000));
  const hours = Math.floor(seconds / 3600);
  const rest = `${two(Math.floor(seconds / 60) % 60)}:${two(seconds % 60)}`;
  return hours > 0 ? `${hours}:${rest}` : rest;
}
