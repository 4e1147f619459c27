/** The lines that stand beside every view: what several members tell in the same words is one of them. The timeline has them all. */
import type { TimelineEvent } from "../../core/contract/state.ts";

export interface News {
  readonly event: TimelineEvent;
  /** who told the same within moments */
  readonly also: readonly string[];
}

/** Longer, and members that are restarted one after the other would seem to have gone together. */
const MOMENTS_MS = 2000;
/** Of one thing that each notices in its own time: a link that is down, a change of the members. */
const NOTICED_MS = 10_000;
/** What is to be expected: among nine members 72 links come up, and that etcd runs is said by the lab already. */
const EXPECTED: ReadonlySet<string> = new Set<TimelineEvent["what"]>(["peer-active", "started", "ready"]);

/**
 * The newest first.
 * @param events by time, newest last
 */
export function newsOf(events: readonly TimelineEvent[], most: number): News[] {
  const news: { event: TimelineEvent; also: string[] }[] = [];
  const last = new Map<string, (typeof news)[number]>();
  for (const event of events) {
    if (EXPECTED.has(event.what)) continue;
    // each stream of a link has a reason of its own to be down, and may fail again at once: the first tells enough
    const link = event.what === "peer-inactive";
    const key = link ? `${event.what} ${event.peer}` : event.text;
    const same = last.get(key);
    const recent =
      same !== undefined &&
      event.host !== "" &&
      event.at - same.event.at < (link || event.kind === "membership" ? NOTICED_MS : MOMENTS_MS);
    const again = recent && (event.host === same.event.host || same.also.includes(event.host));
    if (!recent || (again && !link)) {
      const one = { event, also: [] };
      news.push(one);
      last.set(key, one);
      // a change of the membership concerns them all, whoever tells it
    } else if (!again && event.kind !== "membership") same.also.push(event.host);
  }
  return news.slice(-most).reverse();
}
