/** Decides whether a log needs rotating, and reads and writes the state file with the last rotation times. */
import type { LogSettings } from "./configuration.ts";

const HEAD = "logrotate state -- version 2";

/** @returns wall-clock times in ms, by log name */
export function readState(text: string): Map<string, number> {
  const state = new Map<string, number>();
  for (const [, name, ...time] of text.matchAll(/^"(.*)" (\d+)-(\d+)-(\d+)-(\d+):(\d+):(\d+)$/gm)) {
    const [year, month, day, hour, minute, second] = time.map(Number);
    state.set(name!, Date.UTC(year!, month! - 1, day, hour, minute, second));
  }
  return state;
}

export function stateText(state: ReadonlyMap<string, number>): string {
  const rows = [...state].map(([name, at]) => {
    const time = new Date(at);
    const day = [time.getUTCFullYear(), time.getUTCMonth() + 1, time.getUTCDate()].join("-");
    return `"${name}" ${day}-${time.getUTCHours()}:${time.getUTCMinutes()}:${time.getUTCSeconds()}\n`;
  });
  return `${HEAD}\n${rows.join("")}`;
}

export const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;

/** The number of calendar hours, days or months between two times. */
function passed(every: LogSettings["every"], last: number, now: number): boolean {
  const [before, after] = [new Date(last), new Date(now)];
  const months = (time: Date): number => time.getUTCFullYear() * 12 + time.getUTCMonth();
  switch (every) {
    case "hour":
      return Math.floor(now / HOUR_MS) > Math.floor(last / HOUR_MS);
    case "day":
      return Math.floor(now / DAY_MS) > Math.floor(last / DAY_MS);
    case "week":
      return after.getUTCDay() < before.getUTCDay() || now - last >= 7 * DAY_MS;
    case "month":
      return months(after) > months(before);
    case "year":
      return after.getUTCFullYear() > before.getUTCFullYear();
    case "size":
      return false;
  }
}

/** @returns the reason not to rotate the log, or undefined if it is due */
export function reasonToWait(
  settings: LogSettings,
  size: number,
  last: number,
  now: number,
  forced: boolean,
): string | undefined {
  if (size === 0 && !settings.ifEmpty) return "log is empty";
  if (forced || size >= settings.maxSize) return undefined;
  if (settings.every === "size") return size >= settings.size ? undefined : "log size is below the 'size' threshold";
  if (!passed(settings.every, last, now)) return "log has already been rotated";
  return size < settings.minSize
    ? "'minsize' directive is used and the log size is smaller than the minsize value"
    : undefined;
}
