/** A member's watchers and leases, which it reports while a window is subscribed. */
import type { LeaseFact, WatcherFact } from "../../base/probe/records.ts";

export type { LeaseFact, WatcherFact };

/** The last report of one member. */
export interface WatchingView {
  readonly host: string;
  /** wall ms */
  readonly at: number;
  readonly revision: number;
  readonly watchers: readonly WatcherFact[];
  readonly watcherCount: number;
  readonly streamCount: number;
  /** this member is the leader, so its clock determines lease expiry */
  readonly timesLeases: boolean;
  readonly leases: readonly LeaseFact[];
  readonly leaseCount: number;
}

/** A topic that a window can subscribe to. */
export type ViewTopic = "watching" | "snapshots" | "journal" | "kubernetes";

export interface WatchingCommands {
  /** Subscribes or unsubscribes. `viewer` is an ID that the window chooses; `host` applies only to "journal". */
  "view.look": { args: { viewer: string; topic: ViewTopic; host: string; on: boolean }; reply: null };
  "lease.revoke": { args: { lease: string }; reply: null };
}
