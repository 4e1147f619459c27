/** Strings of the Watchers view: watchers and leases. */
import { count } from "../../derive/format.ts";
import { plural } from "../wording.ts";

export const watchersText = {
  title: "Watchers and leases",
  watchers: "Watchers",
  leases: "Leases",
  watcherCount: (n: number, shown: number) =>
    n === shown ? plural(n, "watcher") : `${count(shown)} of ${plural(n, "watcher")}`,
  leaseCount: (n: number, shown: number) =>
    n === shown ? plural(n, "lease") : `${count(shown)} of ${plural(n, "lease")}`,
  columns: {
    member: "member",
    client: "client",
    range: "range",
    from: "from",
    at: "next",
    behind: "status",
    events: "events",
  },
  leaseColumns: { id: "lease", left: "remaining", granted: "TTL", keys: "keys" },
  everything: "all keys",
  prefix: (key: string) => `${key}*`,
  onwards: (key: string) => `${key} and all later keys`,
  range: (key: string, end: string) => `${key} to ${end}`,
  now: "now",
  synced: "synced",
  lagging: "catching up",
  behind: (n: number) => `${count(n)} behind`,
  progress: "requests progress notifications",
  self: "the member itself",
  unnamed: "unnamed client",
  waiting: "Waiting for the members to report...",
  notRecorded: "No member had reported watchers or leases by this time",
  pastHint: "Recorded every 5 s, up to 256 watchers and 256 leases per member. Lease TTLs are interpolated in between.",
  noWatchers: "No watchers",
  noWatchersHint: "A watcher receives every change to its keys, in order, starting from a revision. Start one:",
  noWatchersCommand: "etcdctl watch --prefix /",
  noLeases: "No leases",
  noLeasesHint: "A lease expires unless it is kept alive, and its keys are then deleted. Grant one:",
  noLeasesCommand: "etcdctl lease grant 60",
  noClock: "No leader: leases do not expire until one is elected.",
  noClockLeft: "paused",
  seconds: (n: number) => `${count(n)} s`,
  ended: "expiring",
  keyCount: (n: number) => plural(n, "key"),
  noKeys: "no keys",
  lease: (id: string) => `Lease ${id}`,
  granted: "TTL",
  left: "remaining",
  member: "tracked by",
  endingKeys: "Attached keys",
  willDelete: (n: number) =>
    n === 0
      ? "No keys are attached to this lease, so nothing is deleted when it expires."
      : `When the lease expires, ${n === 1 ? "this key is" : `these ${plural(n, "key")} are`} deleted in one revision.`,
  moreKeys: (n: number) => `and ${count(n)} more`,
  gone: "This lease has expired or was revoked.",
  revoke: "Revoke",
  revokeHint: "Revoke the selected lease and delete its keys (Delete)",
  revokeOf: (id: string) => `Revoke lease ${id}`,
} as const;
