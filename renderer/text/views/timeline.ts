/** Strings of the Timeline view. */
import { plural } from "../../../core/base/text/numbers.ts";
import type { TimelineEvent } from "../../../core/contract/timeline/state.ts";
import { count } from "../../derive/format.ts";

export const timelineText = {
  because: "Causes",
  caused: "Effects",
  events: (n: number) => plural(n, "event"),
  shown: (n: number, all: number) => `${count(n)} of ${plural(all, "event")}`,
  fold: "Fold repeats",
  filter: "Filter events",
  hosts: "Members",
  allHosts: "All",
  lab: "lab",
  kinds: "Kinds",
  kindNames: {
    election: "elections",
    leader: "leaders",
    process: "processes",
    fault: "faults",
    snapshot: "snapshots",
    membership: "membership",
    alarm: "alarms",
    command: "commands",
    storage: "storage",
    service: "services",
    note: "notes",
  } satisfies Record<TimelineEvent["kind"], string>,
  empty: "No events yet",
  emptyHint: "Elections, faults, snapshots and commands appear here, by member. Try:",
  emptyCommand: "systemctl restart etcd",
  nothing: "No events match this filter.",
  clear: "Clear filter",
  newest: "Newest",
  event: "Event",
} as const;
