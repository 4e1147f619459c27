/** The basic types of a Raft node: roles, configuration and Ready (etcd raft, node.go, raft.go). */
import type { ConfChange, ConfChangeV2, Entry, HardState, Message, Snapshot } from "../../base/proto/gen/raftpb.ts";
import { MessageType } from "../../base/proto/gen/raftpb.ts";
import type { RaftLogger } from "./logger.ts";
import type { RaftStorage } from "./storage.ts";

/** No node: the leader is unknown, or no vote was cast. */
export const NONE = 0n;
/** The recipient of MsgStorageAppend: the local worker that writes entries, hard state and snapshots (2^64-1). */
export const APPEND_THREAD = 0xffff_ffff_ffff_ffffn;
/** The recipient of MsgStorageApply: the local worker that applies committed entries (2^64-2). */
export const APPLY_THREAD = 0xffff_ffff_ffff_fffen;

/** True for the two local workers of asynchronous storage writes, which are not members. */
export function isStorageThread(id: bigint): boolean {
  return id === APPEND_THREAD || id === APPLY_THREAD;
}

/** The names that etcd prints. */
export type Role = "StateFollower" | "StateCandidate" | "StateLeader" | "StatePreCandidate";

/** Volatile state that does not need to be persisted. */
export interface SoftState {
  readonly lead: bigint;
  readonly role: Role;
}

/** The result of `readIndex(context)`: once `index` is applied, the reads with this `context` are linearizable. */
export interface ReadState {
  readonly index: number;
  readonly context: Buffer;
}

/**
 * "safe" confirms leadership with a heartbeat round; "lease-based" relies on the leader lease, and so on clocks (needs
 * checkQuorum).
 */
export type ReadOnlyOption = "safe" | "lease-based";

export interface RaftConfig {
  /** The node's ID; neither NONE nor a storage thread. */
  readonly id: bigint;
  /** The election timeout in ticks. The actual timeout is randomized within [electionTick, 2*electionTick). */
  readonly electionTick: number;
  /** Ticks between a leader's heartbeats; less than electionTick. */
  readonly heartbeatTick: number;
  readonly storage: RaftStorage;
  /** Returns a random integer in [0, n), used to randomize election timeouts. */
  readonly random: (n: number) => number;
  readonly logger?: RaftLogger;
  /** The last applied index, at a restart. Entries up to it are not applied again. */
  readonly applied?: number;
  /** Emit storage work as messages to APPEND_THREAD and APPLY_THREAD; `advance` is then not used. */
  readonly asyncStorageWrites?: boolean;
  /** The limit on encoded entry bytes per MsgApp. 0: one entry per message. Infinity: no limit. */
  readonly maxSizePerMsg: number;
  /** The limit on encoded bytes of committed entries being applied at once. 0 or absent: maxSizePerMsg. */
  readonly maxCommittedSizePerReady?: number;
  /**
   * The limit on uncommitted payload bytes in a leader's log, above which proposals are dropped. 0 or absent: no limit.
   */
  readonly maxUncommittedEntriesSize?: number;
  /** The limit on in-flight MsgApps per follower. */
  readonly maxInflightMsgs: number;
  /** The limit on in-flight payload bytes per follower. 0 or absent: no limit. */
  readonly maxInflightBytes?: number;
  /** The leader steps down if it has not heard from a quorum for an election timeout. */
  readonly checkQuorum?: boolean;
  /** Run a pre-vote before incrementing the term (thesis 9.6). */
  readonly preVote?: boolean;
  readonly readOnly?: ReadOnlyOption;
  /** Followers drop proposals instead of forwarding them to the leader. */
  readonly disableProposalForwarding?: boolean;
  /** Do not validate proposed configuration changes. An invalid one then crashes the member when it is applied. */
  readonly disableConfChangeValidation?: boolean;
  /** A leader that is removed or demoted steps down at once. etcd leaves this off. */
  readonly stepDownOnRemoval?: boolean;
}

/**
 * The work that the driver must do next. Without asynchronous storage writes, in this order: make `hardState`,
 * `entries` and `snapshot` durable, send `messages`, apply `snapshot` and `committedEntries`, then call `advance`. (A
 * leader may send before its own write is durable: thesis 10.2.1.) With asynchronous storage writes only `messages`,
 * `softState` and `readStates` matter; the other fields duplicate the messages to the storage threads.
 * The receiver owns the arrays and messages. The entries in them are shared and must not be modified.
 */
export interface Ready {
  /** Set when leader or role changed. */
  readonly softState: SoftState | undefined;
  /** Set when term, vote or commit changed. */
  readonly hardState: HardState | undefined;
  readonly readStates: ReadState[];
  /** To be appended to storage, replacing any entries from entries[0].index on. */
  readonly entries: Entry[];
  /** To be saved and applied; never together with entries. */
  readonly snapshot: Snapshot | undefined;
  /** To be applied. */
  readonly committedEntries: Entry[];
  readonly messages: Message[];
  /** False if the write may be deferred, because there are no new entries and the term and vote are unchanged. */
  readonly mustSync: boolean;
}

/** An initial member of a new cluster, for `bootstrap`. */
export interface BootstrapPeer {
  readonly id: bigint;
  /** Goes into the ConfChange entry's context (etcd: the member as JSON). */
  readonly context?: Buffer;
}

/** Either format of a configuration change in the Raft log. */
export type AnyConfChange = ConfChange | ConfChangeV2;

/** The context of a vote request during a leadership transfer. It overrides the leader lease. */
export const CAMPAIGN_TRANSFER: Buffer = Buffer.from("CampaignTransfer");
export type CampaignKind = "CampaignPreElection" | "CampaignElection" | "CampaignTransfer";

const LOCAL_MESSAGES: ReadonlySet<number> = new Set([
  MessageType.MsgHup,
  MessageType.MsgBeat,
  MessageType.MsgUnreachable,
  MessageType.MsgSnapStatus,
  MessageType.MsgCheckQuorum,
  MessageType.MsgStorageAppend,
  MessageType.MsgStorageAppendResp,
  MessageType.MsgStorageApply,
  MessageType.MsgStorageApplyResp,
]);

const RESPONSE_MESSAGES: ReadonlySet<number> = new Set([
  MessageType.MsgAppResp,
  MessageType.MsgVoteResp,
  MessageType.MsgHeartbeatResp,
  MessageType.MsgUnreachable,
  MessageType.MsgReadIndexResp,
  MessageType.MsgPreVoteResp,
  MessageType.MsgStorageAppendResp,
  MessageType.MsgStorageApplyResp,
]);

/** Types that a node sends only to itself. They are rejected if they come from the network. */
export function isLocalMessage(type: number): boolean {
  return LOCAL_MESSAGES.has(type);
}

/** Response types. They are rejected if they come from an unknown peer. */
export function isResponseMessage(type: number): boolean {
  return RESPONSE_MESSAGES.has(type);
}

/** A message with all fields at their defaults. One literal, so that all messages share a hidden class. */
export function newMessage(type: number, to: bigint): Message {
  return {
    type,
    to,
    from: NONE,
    term: 0,
    logTerm: 0,
    index: 0,
    entries: [],
    commit: 0,
    vote: NONE,
    snapshot: undefined,
    reject: false,
    rejectHint: 0,
    context: undefined,
    responses: [],
  };
}

/** True when there is nothing to restore. */
export function isEmptySnapshot(snapshot: Snapshot | undefined): snapshot is undefined {
  return snapshot === undefined || snapshot.metadata.index === 0;
}
