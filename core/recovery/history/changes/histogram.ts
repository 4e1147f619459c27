/** Divides a span of time or of revisions into bars with round limits. */
import type { TimelineOverview, TimelineSpan } from "../../../contract/backups/timeline.ts";

export const BARS_MAX = 120;
const MINUTE_MS = 60_000;
const DAY_MS = 24 * 60 * MINUTE_MS;
/** Times are inferred to about a second, so no bar is narrower. */
const WIDTHS_MS = [
  ...[1, 2, 5, 10, 15, 30].map((seconds) => seconds * 1000),
  ...[1, 2, 5, 10, 15, 30, 60, 120, 180, 360, 720].map((minutes) => minutes * MINUTE_MS),
];

function* widthsOf(axis: TimelineOverview["axis"]): Generator<number> {
  if (axis === "time") yield* WIDTHS_MS;
  for (let unit = axis === "time" ? DAY_MS : 1; ; unit *= 10) yield* [unit, 2 * unit, 5 * unit];
}

/** At least one bar, and at most `BARS_MAX`. */
export function barsOver({ start, end }: TimelineSpan, axis: TimelineOverview["axis"]): TimelineSpan[] {
  const widths = widthsOf(axis);
  for (;;) {
    const width = widths.next().value as number;
    const first = Math.floor(start / width);
    const length = Math.max(1, Math.ceil(end / width) - first);
    if (length <= BARS_MAX)
      return Array.from({ length }, (_, at) => ({ start: (first + at) * width, end: (first + at + 1) * width }));
  }
}
