/**
 * The lab state that the UI holds: one snapshot, then changes with sequence numbers. Everything in it was observed.
 * Unknown data is absent, and data that may be stale has the time of its observation.
 */
import type { ComponentFaultKind, ControlPlaneView } from "./control-plane/state.ts";
import type { HostFaultKind } from "./faults/host/index.ts";
import type { LinkFaultKind } from "./faults/link/index.ts";
import type { RecordingFacts } from "./recording/state.ts";
import type { ZoneFaultKind } from "./zones/state.ts";
import type { TimelineEventRecord, PeerProgress, Role, StateRecord } from "../base/probe/records.ts";

export type { PeerProgress, Role };

/** The state of a member's process. */
export type ProcessState = "starting" | "running" | "paused" | "stopped" | "killed" | "failed";

/** A member's last state record. Its durable index is in LogView. */
export interface RaftView extends Omit<StateRecord, "kind" | "at" | "durableIndex"> {
  /** wall ms, by the member's clock */
  readonly observedAt: number;
}

export interface MemberView {
  /** the host's name, which is also the member's: m1, m2, ... */
  readonly host: string;
  /** absent if the host is in no zone */
  readonly zone?: string;
  /** etcd is not set up on this host yet */
  readonly spare?: boolean;
  /** the version of real etcd that the host runs or ran last; absent for the built-in etcd */
  readonly real?: string;
  /** member ID in hex; "" until known */
  readonly id: string;
  readonly clusterId: string;
  /** the URL for clients outside the lab, such as http://127.0.1.1:2379 */
  readonly clientUrl: string;
  readonly peerUrl: string;
  readonly process: ProcessState;
  /** wall ms of the last change of `process` */
  readonly processSince: number;
  readonly pid: number | null;
  /** the last line of the member's log if it failed; otherwise "" */
  readonly failure: string;
  /** null until the first record; stale unless the process is running */
  readonly raft: RaftView | null;
  /** faults that cannot be injected here now, each with the reason; absent if there are none */
  readonly impossible?: ImpossibleFaults;
  /** number of expired certificates in the host's files at the last poll; absent if none */
  readonly expired?: number;
}

export type ImpossibleFaults = Readonly<Partial<Record<FaultKind, string>>>;

export type FaultKind =
  | LinkFaultKind
  | HostFaultKind
  | ComponentFaultKind
  | ZoneFaultKind
  | "controller-steps"
  | "paused"
  | "slow-motion"
  | "step-mode"
  | "powered-off"
  | "misconfigured";

export interface ActiveFault {
  /** stable while the fault is active */
  readonly id: string;
  readonly kind: FaultKind;
  /** the affected host; for a link, the sender; "" if all hosts are affected */
  readonly host: string;
  /** for a link, the receiver; "" for process and disk faults */
  readonly to: string;
  /**
   * latency in ms, a probability from 0 to 1, bytes per second, a slowdown factor, or clock skew in ms (negative:
   * behind); 0 if the fault has no amount
   */
  readonly amount: number;
  readonly since: number;
  /** one plain sentence: "m2 to m5 is cut" */
  readonly text: string;
  /** the affected control-plane component */
  readonly part?: string;
  /** for a zone's fault, whose `host` is "": the zone, or the two zones of a latency */
  readonly zones?: readonly string[];
  /** the ID of the zone's fault that causes this fault of a host or a link; it is drawn, but not listed separately */
  readonly causedBy?: string;
}

/** Maximum slowdown factor of Raft. */
export const SLOWDOWN_MAX = 100;
/** Maximum clock skew: ten years, in ms. */
export const SKEW_MS_MAX = 10 * 365 * 24 * 3_600_000;

export type EntryState = "pending" | "durable" | "overwritten";

/** One entry of a member's Raft log. */
export interface LogEntryView {
  readonly index: number;
  readonly term: number;
  readonly operation: string;
  readonly key: string;
  readonly bytes: number;
  readonly at: number;
}

/** The newest entries of a member's Raft log (at most LOG_WINDOW), ascending, and those recently overwritten. */
export interface LogView {
  readonly host: string;
  readonly entries: readonly LogEntryView[];
  readonly overwritten: readonly LogEntryView[];
  /** highest index known durable on this member */
  readonly durableIndex: number;
}

/** One step of a request, as reported by a member. */
export interface TraceStep {
  readonly step:
    | "received"
    | "proposed"
    | "appended"
    | "sent"
    | "dropped"
    | "arrived"
    | "durable"
    | "acknowledged"
    | "committed"
    | "applied"
    | "answered"
    | "watched"
    | "failed";
  /** the reporting host; "" for "watched", which comes from the lab's own watch */
  readonly host: string;
  /** hex ID of the member at the other end of the message; "" if the step is not a message */
  readonly peer: string;
  /** wall ms with fractions */
  readonly at: number;
  /** why it was dropped or failed; otherwise "" */
  readonly detail: string;
}

/** A request's path through the cluster, in chronological order. It contains only reported steps. */
export interface RaftRequestTrace {
  /** request ID in hex; term/index for an entry without a request */
  readonly request: string;
  readonly operation: string;
  readonly key: string;
  readonly index: number;
  readonly term: number;
  readonly steps: readonly TraceStep[];
}

export const LOG_WINDOW = 512;
/** Maximum overwritten entries in a LogView. The oldest are dropped first. */
export const OVERWRITTEN_WINDOW = 64;

/** The `peer` of an event between one member and all others. */
export const ALL_PEERS = "*";

/** One line of the timeline. */
export interface TimelineEvent {
  /** ascending, and unique while the lab is open */
  readonly id: number;
  readonly at: number;
  /** "" when it concerns the lab as a whole */
  readonly host: string;
  readonly kind:
    | "election"
    | "leader"
    | "process"
    | "fault"
    | "snapshot"
    | "membership"
    | "alarm"
    | "command"
    | "storage"
    | "service"
    | "note";
  readonly term: number;
  readonly text: string;
  readonly tone: "plain" | "good" | "warn" | "bad";
  /**
   * the event type used by `causes.ts`, reported by a member or by the lab; "" if it cannot cause other events.
   * "mended" (a fault was removed) is stored in recordings.
   */
  readonly what:
    | TimelineEventRecord["what"]
    | "down"
    | "up"
    | "link-fault"
    | "disk-fault"
    | "mended"
    | "part-fault"
    | "part-down"
    | "part-leads"
    | "node-lost"
    | "evicted"
    | "";
  /**
   * the other member involved, as hex ID or host; for a link, the receiver; for an isolated member, ALL_PEERS; for a
   * component, its name; otherwise ""
   */
  readonly peer: string;
  /** for a zone's fault, whose `host` is "": the hosts that it affects */
  readonly hosts?: readonly string[];
  /** if that fault affects links: the hosts at their other ends */
  readonly peers?: readonly string[];
}

/** A message between members (`from` and `to` are host names), for the animation. Sampled when there are too many. */
export interface MessageMark {
  readonly id: number;
  readonly at: number;
  readonly from: string;
  readonly to: string;
  readonly type: string;
  readonly term: number;
  readonly index: number;
  readonly entries: number;
  readonly bytes: number;
  readonly reject: boolean;
  readonly outcome: "delivered" | "dropped";
  readonly reason: string;
  /** number of similar messages on this route that were merged into this mark, payloads included; absent means one */
  readonly like?: number;
}

export interface ServiceView {
  readonly host: string;
  readonly name: string;
  readonly active: "active" | "inactive" | "failed" | "activating";
  readonly detail: string;
  /** a static pod; absent for a systemd unit */
  readonly pod?: true;
  /** an API server that has seen etcd's revision go backward, and has not restarted since */
  readonly staleCaches?: true;
  /** wall ms at which it was stopped in a window; absent once it was started again, and after a stop in a terminal */
  readonly stoppedAt?: number;
}

export interface TerminalView {
  readonly id: string;
  readonly host: string;
}

/** A Raft message that step mode holds at its sender. */
export interface HeldMessageView {
  /** unique in the lab: sending host/number */
  readonly id: string;
  readonly at: number;
  /** host */
  readonly from: string;
  /** hex ID of the receiver */
  readonly to: string;
  readonly type: string;
  readonly term: number;
  readonly logTerm: number;
  readonly index: number;
  /** the first entries that it carries */
  readonly entries: readonly { readonly term: number; readonly operation: string; readonly key: string }[];
  readonly entryCount: number;
  readonly commit: number;
  readonly reject: boolean;
}

/** Step mode: while it is on, Raft's timers are paused and its messages are held. */
export interface StepModeView {
  readonly stepping: boolean;
  /** in the order sent */
  readonly letters: readonly HeldMessageView[];
}

/** The complete state at one point in time. */
export interface LabState {
  readonly lab: {
    /** ID in the lab library; absent if the lab is in none */
    readonly id?: string;
    readonly name: string;
    readonly folder: string;
    readonly version: string;
    readonly startedAt: number;
    /** present while a drill hides its faults, so an empty fault list does not mean that there are none */
    readonly concealed?: true;
    /** present if the lab holds a copy of a user's backup */
    readonly rehearsal?: true;
    /** present while the computer's own disk, which has `folder`, is full; no fault sets it */
    readonly diskFull?: true;
    /** present if this is a recording opened from a file, rather than a live lab */
    readonly recording?: RecordingFacts & { readonly file: string };
  };
  readonly members: readonly MemberView[];
  readonly faults: readonly ActiveFault[];
  readonly mail: StepModeView;
  readonly logs: readonly LogView[];
  /** newest last; at most TIMELINE_WINDOW */
  readonly timeline: readonly TimelineEvent[];
  readonly services: readonly ServiceView[];
  readonly terminals: readonly TerminalView[];
  /** absent until a Kubernetes component has run, and in older recordings */
  readonly controlPlane?: ControlPlaneView;
}

export const TIMELINE_WINDOW = 2000;
