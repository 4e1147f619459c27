/**
 * The records that a member reports to its lab: observed facts, timed by the member's own clock. The member buffers
 * them in a bounded ring; on overflow it drops records and reports their number. Times are wall-clock milliseconds with
 * fractions. IDs are lower-case hex, as etcd prints them.
 *
 * The parts that a recording stores are schemas. A member imports only their types.
 */
import * as v from "valibot";
import { base64, finite, listUpTo } from "../schema/fields.ts";
import { byName, FEW, MANY } from "../schema/recorded.ts";
import type { Infer } from "../schema/validate.ts";

const role = v.picklist(["leader", "follower", "candidate", "pre-candidate", "learner"]);
export type Role = Infer<typeof role>;

/** A leader's view of one follower. */
const peerProgress = v.object({
  id: v.string(),
  match: finite,
  next: finite,
  state: v.picklist(["probe", "replicate", "snapshot"]),
  active: v.boolean(),
  inflight: finite,
});
export type PeerProgress = Infer<typeof peerProgress>;

/** The part of a state record that the UI receives. */
export const memberStatus = v.object({
  role,
  term: finite,
  /** hex ID or "" */
  vote: v.string(),
  lead: v.string(),
  firstIndex: finite,
  lastIndex: finite,
  commit: finite,
  applied: finite,
  revision: finite,
  compactRevision: finite,
  /**
   * ticks since the last message from the leader (on a leader, since its last quorum check), and the randomized timeout
   */
  electionElapsed: finite,
  electionTimeout: finite,
  tickMs: finite,
  /** step mode: its Raft clock is paused and its messages are held */
  stepping: v.boolean(),
  /** IDs of the members that granted or rejected a vote in the current election */
  votes: byName(v.boolean()),
  progress: listUpTo(peerProgress, FEW),
  dbSize: finite,
  dbSizeInUse: finite,
  /** duration of the last WAL fsync */
  fsyncMs: finite,
  watchers: finite,
  leases: finite,
  keys: finite,
  /** such as NOSPACE, CORRUPT */
  alarms: listUpTo(v.string(), FEW),
  residentBytes: finite,
});
export type MemberStatus = Infer<typeof memberStatus>;

/** The member's overall state, reported on change and at least once a second. */
export interface StateRecord extends MemberStatus {
  readonly kind: "state";
  readonly at: number;
  /** the highest log index that survives a crash */
  readonly durableIndex: number;
}

/** A Raft message that this member sent, received or dropped. */
export interface MessageRecord {
  readonly kind: "message";
  readonly at: number;
  readonly direction: "sent" | "received" | "dropped";
  /** raftpb.MessageType name, such as MsgApp */
  readonly type: string;
  readonly from: string;
  readonly to: string;
  readonly term: number;
  readonly logTerm: number;
  readonly index: number;
  readonly entries: number;
  readonly commit: number;
  readonly bytes: number;
  readonly reject: boolean;
  /** why it was dropped: cut, loss, buffer full, unreachable, removed */
  readonly reason?: string;
}

/** An entry appended to this member's Raft log (not yet durable). */
export interface EntryRecord {
  readonly kind: "entry";
  /** 0 if the entry was appended before reporting was turned on */
  readonly at: number;
  readonly index: number;
  readonly term: number;
  /**
   * put, delete, txn, compact, lease-grant, lease-revoke, alarm, conf-change, attributes, cluster-version, no-op, v2,
   * other
   */
  readonly operation: string;
  /** the first key that it affects, in printable form; "" if none */
  readonly key: string;
  readonly bytes: number;
  /** the request ID in hex, which links the entry to its request records; "" if none */
  readonly request: string;
}

/** Entries from `fromIndex` on were discarded because a leader overwrote them. */
export interface TruncationRecord {
  readonly kind: "truncation";
  readonly at: number;
  readonly fromIndex: number;
  readonly toIndex: number;
}

export interface FsyncRecord {
  readonly kind: "fsync";
  readonly at: number;
  readonly durationMs: number;
  /** highest log index that it made durable */
  readonly index: number;
}

export interface CommitRecord {
  readonly kind: "commit";
  readonly at: number;
  readonly index: number;
}

export interface AppliedRecord {
  readonly kind: "applied";
  readonly at: number;
  readonly index: number;
  /** revision after it */
  readonly revision: number;
}

/** A client request, on the member that received it. */
export interface RequestRecord {
  readonly kind: "request";
  readonly at: number;
  readonly request: string;
  readonly step: "received" | "proposed" | "answered" | "failed";
  readonly operation: string;
  readonly key: string;
  readonly error?: string;
}

export type HeldMessageFate = "waiting" | "delivered" | "dropped";

/** In step mode, the state of a held outgoing Raft message. Always reported, never sampled. */
export interface HeldMessageRecord {
  readonly kind: "letter";
  readonly at: number;
  /** increases for the lifetime of the member process */
  readonly letter: number;
  readonly fate: HeldMessageFate;
  readonly type: string;
  readonly to: string;
  readonly term: number;
  readonly logTerm: number;
  readonly index: number;
  /** term and first key of each entry in it, up to the display limit */
  readonly entries: readonly { readonly term: number; readonly operation: string; readonly key: string }[];
  readonly entryCount: number;
  readonly commit: number;
  readonly reject: boolean;
}

export const MEMBER_EVENTS = [
  "started",
  "ready",
  "campaign",
  "leader-elected",
  "leader-followed",
  "leader-lost",
  "hands-over",
  "stepped-down",
  "snapshot-saved",
  "snapshot-sent",
  "snapshot-received",
  "compacted",
  "defragmented",
  "alarm-raised",
  "alarm-disarmed",
  "auth-turned",
  "member-added",
  "member-removed",
  "member-promoted",
  "peer-active",
  "peer-inactive",
  "slow-fsync",
  "stopping",
  "failed",
] as const;

/** An infrequent event for the timeline. */
export interface TimelineEventRecord {
  readonly kind: "happening";
  readonly at: number;
  readonly what: (typeof MEMBER_EVENTS)[number];
  readonly term: number;
  /** hex ID of the other member involved, if any */
  readonly peer?: string;
  /** one plain sentence without the member's name */
  readonly text: string;
}

/**
 * Cumulative counts and sums (ms) since the member started, from which the mean of any interval follows. Reported once
 * a second.
 */
export interface MetersRecord {
  readonly kind: "meters";
  readonly at: number;
  readonly fsync: readonly [count: number, sumMs: number];
  readonly backendCommit: readonly [count: number, sumMs: number];
  /** by the peer's hex ID */
  readonly roundTrip: Readonly<Record<string, readonly [count: number, sumMs: number]>>;
  readonly committed: number;
  readonly pending: number;
  readonly dbSize: number;
  readonly dbSizeInUse: number;
  readonly residentBytes: number;
}

/** One watcher of a client. Keys are base64. */
export const watcherFact = v.object({
  /** identifies the client's stream within this member process */
  stream: finite,
  id: finite,
  /** the client's address; "" for the member's internal watchers */
  client: v.string(),
  /** the client's user agent, such as grpc-node-js/1.9 */
  program: v.string(),
  key: base64,
  /** "" for a single key; AA== (one zero byte) for all keys greater than or equal to the key */
  rangeEnd: base64,
  /** as requested; 0 means from now */
  startRevision: finite,
  /** the next revision to deliver; earlier ones were delivered or did not match */
  nextRevision: finite,
  synced: v.boolean(),
  eventsSent: finite,
  progressNotify: v.boolean(),
  /** wall-clock ms */
  since: finite,
});
export type WatcherFact = Infer<typeof watcherFact>;

export const leaseFact = v.object({
  /** hex */
  id: v.string(),
  grantedSeconds: finite,
  /** ms; -1 on a member that does not track lease expiry */
  leftMs: finite,
  /** base64, the first few in key order */
  keys: listUpTo(base64, MANY),
  keyCount: finite,
});
export type LeaseFact = Infer<typeof leaseFact>;

/**
 * Reported once a second while the lab requests it. The most lagging watchers and the soonest-expiring leases come
 * first.
 */
export interface WatchingRecord {
  readonly kind: "watching";
  readonly at: number;
  readonly revision: number;
  readonly watchers: readonly WatcherFact[];
  readonly watcherCount: number;
  readonly streamCount: number;
  readonly timesLeases: boolean;
  readonly leases: readonly LeaseFact[];
  readonly leaseCount: number;
}

export type ProbeRecord =
  | StateRecord
  | MetersRecord
  | WatchingRecord
  | MessageRecord
  | EntryRecord
  | TruncationRecord
  | FsyncRecord
  | CommitRecord
  | AppliedRecord
  | RequestRecord
  | HeldMessageRecord
  | TimelineEventRecord;

/** One batch from a member. */
export interface ProbeBatch {
  readonly type: "records";
  readonly records: readonly ProbeRecord[];
  /** records dropped since the last batch because the buffer was full */
  readonly dropped: number;
}
