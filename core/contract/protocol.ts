/**
 * The protocol between the backend and the UI. It is the same over Electron's IPC and over a WebSocket: every frame is
 * one JSON value. The backend validates every command at run time (`check.ts`); the UI trusts the backend.
 */
import type { DiskFaultKind } from "./faults/host/index.ts";
import type { LinkFaultKind } from "./faults/link/index.ts";
import type { BackupCommands } from "./backups/commands.ts";
import type { ControlPlaneCommands, ControlPlaneView, TrafficMark } from "./control-plane/state.ts";
import type { DataDirCommands } from "./members/data-dir.ts";
import type { TrainingCommands } from "./training.ts";
import type { ApiserverView, KubernetesCommands, KubeRequest } from "./kubernetes/state.ts";
import type { FileFaultCommands } from "./faults/file-faults.ts";
import type { LabsCommands } from "./labs/state.ts";
import type { LogLineView, MemberPageCommands, MeterSample } from "./members/page.ts";
import type { RecordingCommands } from "./recording/state.ts";
import type { SelfTestCommands } from "./self-test/report.ts";
import type { SnapshotCommands, SnapshotView } from "./snapshots/state.ts";
import type {
  ActiveFault,
  LabState,
  LogEntryView,
  StepModeView,
  MemberView,
  MessageMark,
  RaftRequestTrace,
  ServiceView,
  TerminalView,
  TimelineEvent,
} from "./state.ts";
import type { SurvivalCommands } from "./survival/state.ts";
import type { WatchingCommands, WatchingView } from "./watching/state.ts";
import type { ZoneCommands } from "./zones/state.ts";
import type { ComponentName } from "./control-plane/components.ts";

/** A key in a list. Keys and values are bytes, so they are sent as base64. */
export interface KeySummary {
  readonly key: string;
  readonly createRevision: number;
  readonly modRevision: number;
  readonly version: number;
  readonly lease: string;
  /** -1 if the value was not read, because earlier values used up the read limit */
  readonly valueBytes: number;
}

export interface KeyDetail extends KeySummary {
  readonly value: string;
  /** in a recording: the value was too long to record, or was omitted */
  readonly unkept?: true;
}

/** One revision of a key. A tombstone has version 0 and no value. */
export interface KeyRevision {
  readonly revision: number;
  readonly version: number;
  readonly value: string;
  readonly deleted: boolean;
  /** the value is too long to include, so use `keys.get`; in a recording, it may not have been recorded */
  readonly unkept?: true;
}

/** How far one call of a search got. */
export interface SearchProgress {
  /** number of keys that it examined */
  readonly keys: number;
  /** the last of them, base64: the `after` of the next call */
  readonly last: string;
}

/** Every command, with its arguments and its reply. */
export interface Commands
  extends
    KubernetesCommands,
    ControlPlaneCommands,
    SnapshotCommands,
    DataDirCommands,
    MemberPageCommands,
    WatchingCommands,
    SurvivalCommands,
    FileFaultCommands,
    ZoneCommands,
    LabsCommands,
    BackupCommands,
    TrainingCommands,
    SelfTestCommands,
    RecordingCommands {
  /** SIGKILL, SIGSTOP and SIGCONT; then stop, start and restart through the service manager. */
  "member.kill": { args: { host: string }; reply: null };
  "member.pause": { args: { host: string }; reply: null };
  "member.resume": { args: { host: string }; reply: null };
  "member.stop": { args: { host: string }; reply: null };
  "member.start": { args: { host: string }; reply: null };
  "member.restart": { args: { host: string }; reply: null };
  /** Starts or stops a control-plane component: its unit, or its static pod by moving the manifest. */
  "part.turn": { args: { host: string; part: ComponentName; on: boolean }; reply: null };
  /** Puts a wrong setting in the component's configuration. It stays until it is undone or fixed by hand. */
  "fault.part": { args: { host: string; part: ComponentName }; reply: ActiveFault };
  /** A fault on one direction of a link, with `amount` as in ActiveFault. Setting it again replaces it. */
  "fault.link": { args: { from: string; to: string; kind: LinkFaultKind; amount: number }; reply: ActiveFault };
  "fault.disk": { args: { host: string; kind: DiskFaultKind; amount: number }; reply: ActiveFault };
  /** Isolates a member from all others, in both directions. */
  "fault.isolate": { args: { host: string }; reply: null };
  /** Powers off the whole host. Undoing the fault powers it on. */
  "fault.power": { args: { host: string }; reply: null };
  /** Partitions `side` from all other hosts, in both directions. Cuts within `side` are removed. */
  "fault.partition": { args: { side: readonly string[] }; reply: null };
  /** Sets a host's clock `amount` ms ahead. A negative amount sets it behind, and 0 resets it. */
  "fault.skew": { args: { host: string; amount: number }; reply: null };
  /** Slows Raft on all members by a factor of 1 to SLOWDOWN_MAX; 1 is real time. */
  "fault.pace": { args: { slowdown: number }; reply: null };
  /** Step mode pauses Raft's timers and holds its messages. Turning it off releases all held messages. */
  "step.set": { args: { on: boolean }; reply: null };
  /** Delivers or drops held messages, in the given order. Those that are no longer held are skipped. */
  "step.settle": { args: { letters: readonly string[]; fate: "delivered" | "dropped" }; reply: null };
  /**
   * Advances Raft's clock by `count` ticks on one host, or on all (host ""). Count 0 advances until the host's timer
   * fires.
   */
  "step.ticks": { args: { host: string; count: number }; reply: null };
  "fault.undo": { args: { id: string }; reply: null };
  "fault.heal": { args: Record<string, never>; reply: null };
  /**
   * Keys under a prefix (base64), after a key (base64, exclusive), at a revision (0: current). `namesOnly` skips
   * reading values to find their sizes.
   *
   * With `containing`, keys that cannot contain that text (ignoring case) may be left out, and then `searched` is set.
   * The caller still has to filter: a recording leaves out nothing. A page can be empty although there is `more`.
   */
  "keys.list": {
    args: {
      prefix: string;
      after: string;
      limit: number;
      revision: number;
      namesOnly?: boolean;
      containing?: string | undefined;
    };
    /** `late`, in a recording: changes were so frequent that one may be shown up to this many ms late */
    reply: {
      keys: readonly KeySummary[];
      more: boolean;
      count: number;
      revision: number;
      late?: number;
      searched?: SearchProgress;
    };
  };
  "keys.get": { args: { key: string; revision: number }; reply: { found: KeyDetail | null; revision: number } };
  /**
   * Newest first, back to the last compaction. `unsearched`: the search for earlier generations of the key timed out.
   */
  "keys.history": {
    args: { key: string; limit: number };
    reply: { revisions: readonly KeyRevision[]; compactRevision: number; unsearched?: boolean };
  };
  "keys.put": { args: { key: string; value: string }; reply: { revision: number } };
  "keys.delete": { args: { key: string }; reply: { revision: number; deleted: number } };
  /**
   * Sets the user for the lab's own key reads and writes, in memory only. An empty name clears it. Fails if the cluster
   * rejects the credentials.
   */
  "keys.user": { args: { name: string; password: string }; reply: null };
  /** Stores the UI settings, as serialized by the UI. The next page load receives them. */
  "window.keep": { args: { settings: string }; reply: null };
  /** The trace of the Raft log entry at this index and term; null if it is too old or was not traced. */
  "request.way": { args: { index: number; term: number }; reply: { way: RaftRequestTrace | null } };
  "terminal.open": { args: { host: string; columns: number; rows: number }; reply: { id: string } };
  /**
   * Reattaches to an open terminal after a reload or reconnect. Returns its latest output, up to TERMINAL_REPLAY_BYTES.
   */
  "terminal.attach": { args: { id: string; columns: number; rows: number }; reply: { replay: string } };
  "terminal.input": { args: { id: string; data: string }; reply: null };
  "terminal.resize": { args: { id: string; columns: number; rows: number }; reply: null };
  "terminal.close": { args: { id: string }; reply: null };
}

export type CommandName = keyof Commands;

/** How much terminal output the backend keeps for a window that reattaches. */
export const TERMINAL_REPLAY_BYTES = 65_536;

/** An incremental update. The UI's store applies each with the pure function `reduce`. */
export type Change =
  /** the lab was renamed */
  | { readonly type: "lab"; readonly lab: LabState["lab"] }
  | { readonly type: "member"; readonly member: MemberView }
  | { readonly type: "member-removed"; readonly host: string }
  | { readonly type: "mail"; readonly mail: StepModeView }
  | { readonly type: "faults"; readonly faults: readonly ActiveFault[] }
  /** entries appended or overwritten on one member, and its durable index */
  | {
      readonly type: "log";
      readonly host: string;
      readonly appended: readonly LogEntryView[];
      /** entries with this index and above were overwritten before `appended` was added; 0 = none; 1 = another log begins */
      readonly truncatedFrom: number;
      /** entries below were compacted away on this member; 0 = no change */
      readonly firstIndex: number;
      readonly durableIndex: number;
    }
  /** new events; with `replaces`, the whole timeline */
  | { readonly type: "timeline"; readonly events: readonly TimelineEvent[]; readonly replaces?: true }
  | {
      readonly type: "messages";
      readonly marks: readonly MessageMark[];
      /** messages omitted from `marks`, because there were too many to draw */
      readonly unsampled: number;
    }
  /** the changed keys (base64), for views that show them; empty `keys` means too many to list, so reload */
  | { readonly type: "keys"; readonly revision: number; readonly keys: readonly string[] }
  /** the full list of the hosts' snapshot files, sent whenever it changes */
  | { readonly type: "snapshots"; readonly snapshots: readonly SnapshotView[]; readonly searched: boolean }
  | { readonly type: "meters"; readonly host: string; readonly sample: MeterSample }
  | { readonly type: "watching"; readonly watching: WatchingView }
  /** API server updates and completed requests, sent while a window is subscribed */
  | {
      readonly type: "kubernetes";
      readonly apiservers: readonly ApiserverView[];
      readonly requests: readonly KubeRequest[];
    }
  /** the parts that changed */
  | { readonly type: "control-plane"; readonly changed: Partial<ControlPlaneView> }
  | { readonly type: "traffic"; readonly marks: readonly TrafficMark[] }
  /** new lines of a member's log */
  | { readonly type: "journal"; readonly host: string; readonly lines: readonly LogLineView[]; readonly missed: number }
  | { readonly type: "services"; readonly services: readonly ServiceView[] }
  | { readonly type: "terminals"; readonly terminals: readonly TerminalView[] }
  | { readonly type: "terminal.output"; readonly id: string; readonly data: string }
  | { readonly type: "terminal.closed"; readonly id: string; readonly code: number };

/**
 * From the backend to the UI. `seq` starts at the snapshot's and increases by one per frame; after a gap, the UI must
 * resync.
 */
export type BackendFrame =
  | { readonly type: "snapshot"; readonly seq: number; readonly at: number; readonly state: LabState }
  | { readonly type: "changes"; readonly seq: number; readonly at: number; readonly changes: readonly Change[] }
  | { readonly type: "reply"; readonly id: number; readonly ok: true; readonly value: unknown }
  | {
      readonly type: "reply";
      readonly id: number;
      readonly ok: false;
      readonly error: { readonly code: string; readonly message: string };
    };

/** From the UI to the backend. */
export interface UiFrame {
  readonly type: "command";
  /** chosen by the UI, and repeated in the reply */
  readonly id: number;
  readonly name: CommandName;
  readonly args: unknown;
}

/** The UI's connection to the backend: `window.quorumLab` in Electron, a WebSocket in a browser. */
export interface BackendConnection {
  send(frame: UiFrame): void;
  onFrame(listener: (frame: BackendFrame) => void): void;
  /**
   * `connected` is true while the backend is reachable. The transport reconnects automatically, and a new snapshot
   * follows.
   */
  onConnection(listener: (connected: boolean, reason: DisconnectReason) => void): void;
  /** Requests a new snapshot after a missed frame. */
  resync(): void;
}

/**
 * away: the backend is unreachable, and the UI retries. silent: it does not respond, but the connection is open, so
 * pending commands may still get their replies. refused: it rejected the token, and the UI does not retry.
 */
export type DisconnectReason = "" | "away" | "silent" | "refused";
