/** The recent events for the inspector, with repeats folded and identical events of several members merged. */
import type { TimelineEvent } from "../../core/contract/timeline/state.ts";
import { type FoldedEvent, foldEvents } from "./fold-events.ts";

export interface RecentEvent extends FoldedEvent {
  /** Other hosts that reported the same event shortly afterward. */
  readonly also: readonly string[];
}

/** With a longer interval, members that are restarted one after another would seem to have stopped together. */
const MOMENTS_MS = 2000;
/** The interval for events that each member notices at a different time: a link failure or a membership change. */
const NOTICED_MS = 10_000;
/** Routine events: nine members establish 72 links, and the lab already reports that etcd started. */
const EXPECTED: ReadonlySet<string> = new Set<TimelineEvent["what"]>(["peer-active", "started", "ready"]);

/**
 * Returns the newest event first.
 * @param events sorted by time, newest last
 */
export function recentEventsOf(events: readonly TimelineEvent[], most: number): RecentEvent[] {
  const merged: { event: TimelineEvent; times: number; lastAt: number; also: string[] }[] = [];
  const last = new Map<string, (typeof merged)[number]>();
  for (const { event, times, lastAt } of foldEvents(events)) {
    if (EXPECTED.has(event.what)) continue;
    // Each stream of a link fails with its own error, and may fail again immediately. The first report is enough.
    const link = event.what === "peer-inactive";
    const key = link ? `${event.what} ${event.peer}` : event.text;
    const same = last.get(key);
    const recent =
      same !== undefined &&
      event.host !== "" &&
      event.at - same.event.at < (link || event.kind === "membership" ? NOTICED_MS : MOMENTS_MS);
    const again = recent && (event.host === same.event.host || same.also.includes(event.host));
    if (!recent || (again && !link)) {
      const one = { event, times, lastAt, also: [] };
      merged.push(one);
      last.set(key, one);
      continue;
    }
    same.times = Math.max(same.times, times);
    same.lastAt = Math.max(same.lastAt, lastAt);
    // A membership change affects all members, so its reporters are not listed.
    if (!again && event.kind !== "membership") same.also.push(event.host);
  }
  return merged.slice(-most).reverse();
}
