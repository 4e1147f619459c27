/** A backup's history as the History tab asks for it: a histogram, and one page of rows at a time. */
import * as v from "valibot";
import { integer, textUpTo } from "../../base/schema/fields.ts";
import type { Infer } from "../../base/schema/validate.ts";
import { KEY_CHARS_MAX } from "../fields.ts";
import type { HistoryChange, HistoryReach, HistoryReport } from "./history.ts";

export const EXPANDED_MAX = 100;

export const timelinePosition = integer(-Number.MAX_SAFE_INTEGER, Number.MAX_SAFE_INTEGER);

/** From `start` to before `end`, in ms since 1970, or in revisions if the history has no times. */
const timelineSpan = v.object({ start: timelinePosition, end: timelinePosition });
export type TimelineSpan = Infer<typeof timelineSpan>;

export const timelineSearch = v.object({
  /** words that must all occur in the resource, namespace, name or field manager, in any case */
  text: textUpTo(1000),
  /** null for all */
  namespace: v.nullable(textUpTo(KEY_CHARS_MAX)),
  /** Also list leases, events and status updates. */
  routine: v.boolean(),
  /** null for the whole history */
  span: v.nullable(timelineSpan),
});
export type TimelineSearch = Infer<typeof timelineSearch>;

/** A cascade counts where it began, so that a bar leads to the rows that it counts. */
export interface TimelineBar extends TimelineSpan {
  readonly changes: number;
  /** those of `changes` that are deletions */
  readonly deletions: number;
}

export interface TimelineOverview extends Pick<HistoryReport, "counted"> {
  readonly reach: HistoryReach;
  readonly axis: "time" | "revision";
  /** oldest first, and of equal width */
  readonly bars: readonly TimelineBar[];
  /** those with a listed change, whatever the text and the span; sorted */
  readonly namespaces: readonly string[];
}

export interface TimelineRow extends HistoryChange {
  readonly id: number;
  /** how many changes followed from it */
  readonly cascade: number;
  /** the `id` of the expanded row above, whose cascade it belongs to */
  readonly parent: number | null;
}
