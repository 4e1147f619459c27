/** The events of a lab's timeline. */
import * as v from "valibot";
import { MEMBER_EVENTS } from "../../base/probe/records.ts";
import { finite, listUpTo } from "../../base/schema/fields.ts";
import type { Infer } from "../../base/schema/validate.ts";
import { HOSTS_MAX } from "../labs/state.ts";

/** The `peer` of an event between one member and all others. */
export const ALL_PEERS = "*";

/** One line of the timeline. */
export const timelineEvent = v.object({
  /** ascending, also when the lab is reopened */
  id: finite,
  at: finite,
  /** "" when it concerns the lab as a whole */
  host: v.string(),
  kind: v.picklist([
    "election",
    "leader",
    "process",
    "fault",
    "snapshot",
    "membership",
    "alarm",
    "command",
    "storage",
    "service",
    "note",
  ]),
  term: finite,
  text: v.string(),
  tone: v.picklist(["plain", "good", "warn", "bad"]),
  /**
   * the event type used by `causes.ts`, reported by a member or by the lab; "" if it cannot cause other events.
   * "mended" (a fault was removed) is stored in recordings.
   */
  what: v.picklist([
    ...MEMBER_EVENTS,
    "down",
    "up",
    "link-fault",
    "disk-fault",
    "mended",
    "part-fault",
    "part-down",
    "part-leads",
    "node-lost",
    "evicted",
    "",
  ]),
  /**
   * the other member involved, as hex ID or host; for a link, the receiver; for an isolated member, ALL_PEERS; for a
   * component, its name; otherwise ""
   */
  peer: v.string(),
  /** for a zone's fault, whose `host` is "": the hosts that it affects */
  hosts: v.exactOptional(listUpTo(v.string(), HOSTS_MAX)),
  /** if that fault affects links: the hosts at their other ends */
  peers: v.exactOptional(listUpTo(v.string(), HOSTS_MAX)),
  /** for the event that the lab was reopened: the wall time in ms at which it had been closed */
  closedAt: v.exactOptional(finite),
});
export type TimelineEvent = Infer<typeof timelineEvent>;

export const TIMELINE_WINDOW = 2000;
