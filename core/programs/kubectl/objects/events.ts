/** The time at which an event was seen, which the two Event APIs store in different fields. */
import { age } from "../../../kubernetes/schema/durations.ts";
import { type Json, textAt } from "./json.ts";

const firstSeen = (event: Json): string => textAt(event, "eventTime") || textAt(event, "firstTimestamp");
export const lastSeen = (event: Json): string =>
  textAt(event, "series.lastObservedTime") || textAt(event, "lastTimestamp") || firstSeen(event);

/** "5m", "5m (x3 over 2h)" */
export function seenText(event: Json, now: number): string {
  const times = Number(textAt(event, "series.count") || textAt(event, "count"));
  return times > 1
    ? `${age(lastSeen(event), now)} (x${times} over ${age(firstSeen(event), now)})`
    : age(firstSeen(event), now);
}
