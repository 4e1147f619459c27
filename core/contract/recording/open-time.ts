/** A time axis without the periods in which the lab was closed, so that a week between two uses takes no room. Pure. */
import type { TimelineEvent } from "../timeline/state.ts";

/** In wall ms. */
export interface ClosedPeriod {
  readonly from: number;
  readonly to: number;
}

/** In chronological order, and without overlaps even if a clock was set back. */
export function closedPeriodsOf(events: readonly TimelineEvent[]): ClosedPeriod[] {
  const periods: ClosedPeriod[] = [];
  for (const { closedAt, at } of events) {
    const from = Math.max(closedAt ?? at, periods.at(-1)?.to ?? -Infinity);
    if (from < at) periods.push({ from, to: at });
  }
  return periods;
}

export class OpenTime {
  constructor(readonly closed: readonly ClosedPeriod[]) {}

  /** The ms for which the lab was open between two wall times. */
  between(from: number, to: number): number {
    return this.#position(to) - this.#position(from);
  }

  /** The wall time after `ms` of open time, or before it if `ms` is negative. It is never in a closed period. */
  after(at: number, ms: number): number {
    let wall = this.#position(at) + ms;
    for (const { from, to } of this.closed) if (wall > from) wall += to - from;
    return wall;
  }

  #position(at: number): number {
    return this.closed.reduce((position, { from, to }) => position - Math.max(0, Math.min(at, to) - from), at);
  }
}
