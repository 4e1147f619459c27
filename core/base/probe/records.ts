/**
 * The records that a member reports to its lab: observed facts, timed by the member's own clock. The member buffers
 * them in a bounded ring; on overflow it drops records and reports their number. Times are wall-clock milliseconds with
 * fractions. IDs are lower-case hex, as etcd prints them.
 */

export type Role = "leader" | "follower" | "candidate" | "pre-candidate" | "learner";

/** A leader's view of one follower. */
export interface PeerProgress {
  readonly id: string;
  readonly match: number;
  readonly next: number;
  readonly state: "probe" | "replicate" | "snapshot";
  readonly active: boolean;
  readonly inflight: number;
}

/** The member's overall state, reported on change and at least once a second. */
export interface StateRecord {
  readonly kind: "state";
  readonly at: number;
  readonly role: Role;
  readonly term: number;
  /** hex ID or "" */
  readonly vote: string;
  readonly lead: string;
  readonly firstIndex: number;
  readonly lastIndex: number;
  /** the highest log index that survives a crash */
  readonly durableIndex: number;
  readonly commit: number;
  readonly applied: number;
  readonly revision: number;
  readonly compactRevision: number;
  /**
   * ticks since the last message from the leader (on a leader, since its last quorum check), and the randomized timeout
   */
  readonly electionElapsed: number;
  readonly electionTimeout: number;
  readonly tickMs: number;
  /** step mode: its Raft clock is paused and its messages are held */
  readonly stepping: boolean;
  /** IDs of the members that granted or rejected a vote in the current election */
  readonly votes: Readonly<Record<string, boolean>>;
  readonly progress: readonly PeerProgress[];
  readonly dbSize: number;
  readonly dbSizeInUse: number;
  /** duration of the last WAL fsync */
  readonly fsyncMs: number;
  readonly watchers: number;
  readonly leases: number;
  readonly keys: number;
  /** such as NOSPACE, CORRUPT */
  readonly alarms: readonly string[];
  readonly residentBytes: number;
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

/** An infrequent event for the timeline. */
export interface TimelineEventRecord {
  readonly kind: "happening";
  readonly at: number;
  readonly what:
    | "started"
    | "ready"
    | "campaign"
    | "leader-elected"
    | "leader-followed"
    | "leader-lost"
    | "hands-over"
    | "stepped-down"
    | "snapshot-saved"
    | "snapshot-sent"
    | "snapshot-received"
    | "compacted"
    | "defragmented"
    | "alarm-raised"
    | "alarm-disarmed"
    | "auth-turned"
    | "member-added"
    | "member-removed"
    | "member-promoted"
    | "peer-active"
    | "peer-inactive"
    | "slow-fsync"
    | "stopping"
    | "failed";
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
export interface WatcherFact {
  /** identifies the client's stream within this member process */
  readonly stream: number;
  readonly id: number;
  /** the client's address; "" for the member's internal watchers */
  readonly client: string;
  /** the client's user agent, such as grpc-node-js/1.9 */
  readonly program: string;
  readonly key: string;
  /** "" for a single key; AA== (one zero byte) for all keys greater than or equal to the key */
  readonly rangeEnd: string;
  /** as requested; 0 means from now */
  readonly startRevision: number;
  /** the next revision to deliver; earlier ones were delivered or did not match */
  readonly nextRevision: number;
  readonly synced: boolean;
  readonly eventsSent: number;
  readonly progressNotify: boolean;
  /** wall-clock ms */
  readonly since: number;
}

export interface LeaseFact {
  /** hex */
  readonly id: string;
  readonly grantedSeconds: number;
  /** ms; -1 on a member that does not track lease expiry */
  readonly leftMs: number;
  /** base64, the first few in key order */
  readonly keys: readonly string[];
  readonly keyCount: number;
}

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
