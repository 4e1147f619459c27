/**
 * Finds the gaps in a schedule that is known only from the times of its backups. Retention thins out the oldest backups
 * first, so each pause is compared with the pauses before it.
 */
import { DAY_MS, HOUR_MS } from "../../findings/index.ts";

export interface Gap {
  readonly from: number;
  /** `now`, if no backup has followed */
  readonly to: number;
  readonly usualMs: number;
}

/** Backups within this time come from one run of the job, such as one for each member. */
export const RUN_MS = 10 * 60_000;
/** One missed run doubles a pause. A late run, or a change to summer time, adds much less. */
export const GAP_FACTOR = 1.5;
const WEEK_MS = 7 * DAY_MS;
const WEEKEND_MS = 2 * DAY_MS;
/** 1970-01-03T00:00:00Z */
const A_SATURDAY = 2 * DAY_MS;
/** Further back, weekly and monthly backups alternate without a pattern. */
const HISTORY_MS = 15 * DAY_MS;

/** @param times ascending @returns the oldest first; undefined if the backups are too few to show a schedule */
export function findGaps(times: readonly number[], now: number): Gap[] | undefined {
  const runs: number[] = [];
  for (const time of times) if (time - (runs.at(-1) ?? -Infinity) > RUN_MS) runs.push(time);
  const since = runs.at(-1)! - HISTORY_MS;
  const clock = scheduleClock(runs.filter((time) => time >= since));
  const pauses = runs.map((from, at) => {
    const to = runs[at + 1] ?? now;
    return { from, to, length: clock(to) - clock(from) };
  });
  const lengths = pauses.map(({ length }) => length);
  const comparable = pauses.flatMap((pause, at) => {
    const usualMs = pause.to < since ? undefined : usualPause(lengths, at);
    return usualMs === undefined ? [] : [{ ...pause, usualMs }];
  });
  if (comparable.length === 0) return undefined;
  // Such as the nights of a job that runs only by day.
  const recurs = ({ from, to, usualMs }: Gap): boolean =>
    [DAY_MS, WEEK_MS, -DAY_MS, -WEEK_MS].some((period) =>
      pauses.some(
        (other) =>
          Math.abs(other.from + period - from) < usualMs / 2 &&
          other.to + period > to - usualMs / 2 &&
          other.to - other.from < Math.abs(period),
      ),
    );
  return comparable
    .filter((pause) => pause.length > GAP_FACTOR * pause.usualMs + RUN_MS && !recurs(pause))
    .map(({ from, to, usualMs }) => ({ from, to, usualMs }));
}

/**
 * The median of the pauses before the one at `index`, weighted by their lengths. A plain median would be the few
 * minutes between the members' backups, or between manual ones.
 */
function usualPause(lengths: readonly number[], index: number): number | undefined {
  const earlier: number[] = [];
  let total = 0;
  const length = lengths[index]!;
  // Far enough back that an earlier gap does not become the measure.
  for (let at = index - 1; at >= 0 && (earlier.length < 3 || total < 3 * length); at--) {
    const isThinnedOut = lengths[at]! > GAP_FACTOR * length && total >= GAP_FACTOR * length;
    if (isThinnedOut) break;
    earlier.push(lengths[at]!);
    total += lengths[at]!;
  }
  if (earlier.length < 2 || total < Math.min(length, 2 * DAY_MS) - HOUR_MS) return undefined;
  let covered = 0;
  return earlier.sort((a, b) => b - a).find((pause) => (covered += pause) >= total / 2);
}

/** A clock that stands still on weekends, if there is a time zone in which no backup was taken on one. */
function scheduleClock(runs: readonly number[]): (time: number) => number {
  // UTC first, then ever further from it.
  const offsets = Array.from({ length: 27 }, (_, at) => Math.ceil(at / 2) * (at % 2 === 0 ? -HOUR_MS : HOUR_MS));
  const saturday = offsets
    .map((offset) => A_SATURDAY - offset)
    .find((start) => runs.every((time) => (time - start) % WEEK_MS >= WEEKEND_MS));
  if (saturday === undefined) return (time) => time;
  return (time) => {
    const weeks = Math.floor((time - saturday) / WEEK_MS);
    return time - weeks * WEEKEND_MS - Math.min((time - saturday) % WEEK_MS, WEEKEND_MS);
  };
}
