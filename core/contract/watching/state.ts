/** A member's watchers and leases, which it reports while a window is subscribed. */
import * as v from "valibot";
import { leaseFact, type LeaseFact, watcherFact, type WatcherFact } from "../../base/probe/records.ts";
import { finite } from "../../base/schema/fields.ts";
import { keyedList, MANY } from "../../base/schema/recorded.ts";
import type { Infer } from "../../base/schema/validate.ts";

export type { LeaseFact, WatcherFact };

/** The last report of one member. */
export const watchingView = v.object({
  host: v.string(),
  /** wall ms */
  at: finite,
  revision: finite,
  watchers: keyedList(watcherFact, MANY, ({ stream, id }) => `${stream} ${id}`),
  watcherCount: finite,
  streamCount: finite,
  /** this member is the leader, so its clock determines lease expiry */
  timesLeases: v.boolean(),
  leases: keyedList(leaseFact, MANY, ({ id }) => id),
  leaseCount: finite,
});
export type WatchingView = Infer<typeof watchingView>;
