/**
 * The UI's copy of the lab's state: a snapshot, with changes applied at most once per animation frame. Events
 * (messages, key changes, terminal output) go to listeners immediately.
 */
import { isStateChange, type StateChange, type Change } from "../../core/contract/changes.ts";
import { type Args, type CommandWith, entryOf, type CommandName, type Reply } from "../../core/contract/commands.ts";
import type { DisconnectReason, BackendFrame, BackendConnection } from "../../core/contract/protocol.ts";
import { reduce } from "../../core/contract/reduce.ts";
import type { RecordedReplies, Views } from "../../core/contract/recording/state.ts";
import type { LabState } from "../../core/contract/state.ts";
import type { StepModeView } from "../../core/contract/raft/state.ts";
import type { MemberView } from "../../core/contract/members/state.ts";
import type { TimelineEvent } from "../../core/contract/timeline/state.ts";
import type { ViewTopic } from "../../core/contract/window/commands.ts";
import { isRoutine } from "../../core/contract/window/routine.ts";
import { downMembersOf, faultOnsetsOf, listedFaultsOf, stoppedComponentsOf } from "../derive/down-members.ts";
import { directFaultsOf, hostGroupsOf, latenciesOf } from "../derive/zones.ts";
import type { Zone } from "../../core/contract/zones/state.ts";
import { faultRows } from "../derive/fault-rows.ts";
import { clusterStatusOf } from "../derive/cluster-status.ts";
import { statusMessageOf } from "../derive/headline.ts";
import { CommandChannel } from "../link/commands.ts";
import type { Activity } from "./activity.svelte.ts";
import { faultsOfTimeline, spansOfTimeline, withFaults, withObservation } from "./history.ts";
import type { FaultSpan, TermSpan } from "./history.ts";
import { everySecond } from "./seconds.ts";
import { stable } from "./stable.svelte.ts";
import { wantedLab, wantLab } from "./which-lab.ts";
import { text } from "../text/index.ts";
import { untrack } from "svelte";
import { on } from "svelte/events";

/** A closed terminal changes the state too. */
type EventChange = Exclude<Change, Exclude<StateChange, { type: "terminal.closed" }>>;
type EventListener<T extends EventChange["type"]> = (change: Extract<EventChange, { type: T }>) => void;

/** How long changes that no view displays may wait for the next render. */
const UNSEEN_MS = 250;
/** The step in which the time strip advances under load. */
const STRIP_STEP_MS = 1000;
/** In a calm window or without updates, the time strip advances only this often, because each render costs CPU time. */
const CALM_STRIP_STEP_MS = 5000;
/**
 * A batch of this many entries is too fast to read, and is rendered at most every FLOOD_MS. Smaller batches are
 * rendered immediately.
 */
const FLOOD_ENTRIES = 8;
const FLOOD_MS = 50;
/** The limit on changes that wait for an animation frame. */
const PENDING_MAX = 4000;
const NOT_STEPPING: StepModeView = { stepping: false, letters: [] };

function isEvent(change: Change): change is EventChange {
  return !isStateChange(change) || change.type === "terminal.closed";
}

type RecordedCommand = CommandWith<{ inRewind: "recorded" }>;
/** A query of the key-value store, live or recorded. */
export type KeyQuery = { [K in RecordedCommand]: { readonly name: K; readonly args: Args<K> } }[RecordedCommand];

/** A point in time in a recording. */
export interface PastMoment {
  readonly state: LabState;
  /** wall ms */
  readonly at: number;
  /** Recorded request traces and metrics. They include later ones, and each has its own timestamp. */
  readonly answers: RecordedReplies | undefined;
  /** The last reported watchers, leases and snapshot files. */
  readonly views: Views;
  /** Queries the store's contents at that time. */
  readonly keys: (question: KeyQuery) => Promise<unknown>;
}

export class LabStore {
  /** The latest state from the backend, whatever is displayed. */
  present = $state.raw<LabState | null>(null);
  /** The point in a recording that is displayed instead, if any. */
  past = $state.raw<PastMoment | null>(null);
  /** The displayed state. */
  readonly state = $derived(this.past === null ? this.present : this.past.state);
  /** The backend is reachable. */
  online = $state(false);
  /** The displayed state is live, and commands can be sent. */
  readonly connected = $derived(this.online && this.past === null);
  reason = $state<DisconnectReason>("");
  /** The backend is unreachable, but may come back. */
  readonly away = $derived(!this.online && (this.reason === "away" || this.reason === "silent"));
  /** The wall time in ms of the last frame before a disconnect or, while connected, of the last snapshot. */
  seenAt = $state(0);
  /**
   * The wall time in ms at which the time strip ends: roughly that of the last update, advanced periodically without
   * updates.
   */
  updatedAt = $state(0);
  terms = $state.raw<readonly TermSpan[]>([]);
  faultSpans = $state.raw<readonly FaultSpan[]>([]);

  readonly members = $derived<readonly MemberView[]>(this.state?.members ?? []);
  readonly faults = $derived(this.state?.faults ?? []);
  /** The faults that the user can undo one by one. */
  readonly directFaults = $derived(directFaultsOf(this.faults));
  /** The zones, and then the hosts that are in no zone. */
  readonly hostGroups: readonly Zone[] = $derived.by(stable(() => hostGroupsOf(this.members)));
  readonly zones = $derived(this.hostGroups.filter(({ name }) => name !== ""));
  readonly zoneLatencies = $derived(latenciesOf(this.zones, this.faults));
  readonly #hosts = $derived(this.members.map((member) => member.host).join(" "));
  readonly #labId = $derived(this.state?.lab.id);
  /** The faults, grouped as they are listed and undone. */
  readonly faultRows = $derived(faultRows(listedFaultsOf(this.#labId, this.faults), this.#hosts.split(" ")));
  readonly downMembers = $derived(this.state === null ? [] : downMembersOf(this.state));
  readonly stoppedComponents = $derived(this.state === null ? [] : stoppedComponentsOf(this.state));
  /** The number of rows in the list of active faults. */
  readonly faultCount = $derived(this.faultRows.length + this.downMembers.length + this.stoppedComponents.length);
  /** The lab lists step mode as a fault, but nothing is broken. */
  readonly isOnlyStepping = $derived(
    this.faultCount > 0 &&
      this.faultCount ===
        this.faultRows.filter(({ fault }) => ["step-mode", "controller-steps"].includes(fault.kind)).length,
  );
  readonly mail = $derived<StepModeView>(this.state?.mail ?? NOT_STEPPING);
  readonly #timeline = $derived<readonly TimelineEvent[]>(this.state?.timeline ?? []);
  /** Sorted by time, newest last, because members report in overlapping batches. */
  readonly events = $derived([...this.#timeline].sort((a, b) => a.at - b.at || a.id - b.id));
  readonly clusterStatus = $derived(this.state === null ? null : clusterStatusOf(this.state));
  /** There are hosts, but none has etcd set up. */
  readonly bare = $derived(this.members.length > 0 && this.clusterStatus?.members === 0);
  readonly sentence = $derived(
    statusMessageOf(
      this.state,
      this.online || this.past !== null,
      this.reason,
      this.seenAt,
      this.past?.at ?? this.updatedAt,
    ),
  );
  readonly term = $derived(this.clusterStatus?.term ?? 0);

  readonly #link: BackendConnection;
  readonly #commands: CommandChannel;
  readonly #activity: Activity;
  readonly #listeners = new Map<EventChange["type"], Set<(change: never) => void>>();
  readonly #snapshotListeners: (() => void)[] = [];
  #snapshots = $state(0);
  /** Identifies this window among the lab's windows. */
  readonly #viewer = `w${Math.random().toString(36).slice(2)}`;
  #seq = -1;
  #pending: Change[] = [];
  #frameAsked = false;
  #frameAt = 0;
  #logReaders = 0;
  #appliedAt = -Infinity;
  #unseen: ReturnType<typeof setTimeout> | undefined;
  /** The backend may have been told that this window is not lively. */
  #hasSlowed = false;
  /** Incoming frames belong to a different lab than the one that this window requested. */
  #away = false;
  /** The page is about to reload with another lab. */
  #leaving = false;
  /** This window's lab has been displayed on the current connection. */
  #settled = false;
  readonly #waiting: (() => void)[] = [];

  constructor(link: BackendConnection, activity: Activity) {
    this.#link = link;
    this.#activity = activity;
    this.#commands = new CommandChannel(link);
    link.onConnection((connected, reason) => {
      this.online = connected;
      this.reason = reason;
      if (!connected) {
        if (reason !== "silent") this.#settled = false;
        this.seenAt = this.#frameAt;
      }
      if (!this.away) for (const back of this.#waiting.splice(0)) back();
    });
    link.onFrame((frame) => this.#receive(frame));
  }

  startEffects(): void {
    $effect(() => everySecond(() => this.online && this.#advanceStrip(CALM_STRIP_STEP_MS)));
    // A window that is hidden now does not get the animation frame that it has asked for.
    $effect(() => on(document, "visibilitychange", () => this.#apply()));
    const pace = $derived(this.#activity.pace);
    $effect(() => {
      // A snapshot may come from a new connection, which is lively.
      void this.#snapshots;
      this.#hasSlowed ||= pace !== "lively";
      if (this.online && this.#hasSlowed) this.#commands.call("window.pace", { pace }).catch(() => undefined);
    });
  }

  call<K extends CommandName>(name: K, args: Args<K>): Promise<Reply<K>> {
    const { inRewind } = entryOf(name);
    if (this.past === null || inRewind === "live") return this.#commands.call(name, args);
    if (inRewind === "refused") return Promise.reject(new Error(text.rewind.notThen));
    return this.past.keys({ name, args } as unknown as KeyQuery) as Promise<Reply<K>>;
  }

  /**
   * Resolves immediately or, if the backend is known to be unreachable, after the reconnect. Await it before loading
   * code.
   */
  reachable(): Promise<void> {
    return this.away ? new Promise((resolve) => this.#waiting.push(resolve)) : Promise.resolve();
  }

  /** Emits recorded Raft messages and API traffic to the listeners during playback. */
  replay(change: Extract<EventChange, { type: "messages" | "traffic" }>): void {
    this.#activity.wake();
    for (const listener of this.#listeners.get(change.type) ?? []) (listener as (event: EventChange) => void)(change);
  }

  /** Returns a function that removes the listener. */
  on<T extends EventChange["type"]>(type: T, listener: EventListener<T>): () => void {
    const listeners = this.#listeners.get(type) ?? new Set();
    this.#listeners.set(type, listeners);
    listeners.add(listener as (change: never) => void);
    return () => listeners.delete(listener as (change: never) => void);
  }

  /**
   * Calls the listener after each snapshot, for the lifetime of the window. A snapshot follows every connect and every
   * missed frame, so events and replies may have been lost before it.
   */
  onSnapshot(listener: () => void): void {
    this.#snapshotListeners.push(listener);
  }

  /**
   * An effect that loads or subscribes while the backend is reachable. It starts again after each snapshot, and pauses
   * while the window is unseen.
   * @param start is not tracked, and may return a function that stops it
   * @param inputs reads the state whose changes also start it again
   */
  whileOnline(start: () => void | (() => void), inputs?: () => unknown): void {
    this.#while(() => this.online, start, inputs);
  }

  /** Like `whileOnline`, but also stops while the past is displayed. */
  whileConnected(start: () => void | (() => void), inputs?: () => unknown): void {
    this.#while(() => this.connected, start, inputs);
  }

  #while(condition: () => boolean, start: () => void | (() => void), inputs?: () => unknown): void {
    $effect(() => {
      if (!condition() || this.#activity.isUnseen) return;
      void [this.#snapshots, inputs?.()];
      return untrack(start);
    });
  }

  member(host: string): MemberView | undefined {
    return this.members.find((member) => member.host === host);
  }

  /** Subscribes this window to a topic until the returned function is called. Subscribe again after each reconnect. */
  look(topic: ViewTopic, host = ""): () => void {
    const subscribe = (on: boolean): void =>
      void this.call("view.look", { viewer: this.#viewer, topic, host, on }).catch(() => undefined);
    subscribe(true);
    return () => this.online && subscribe(false);
  }

  /** Makes new log entries trigger a render of their own, until the returned function is called. */
  readLogs(): () => void {
    this.#logReaders += 1;
    return () => (this.#logReaders -= 1);
  }

  /** The host name for a member ID; "" if no member has that ID. */
  hostOf(id: string): string {
    return this.members.find((member) => member.id === id)?.host ?? "";
  }

  /** Replaces the member IDs in a member's message with host names. */
  named(words: string): string {
    return words.replace(/\b[0-9a-f]{12,16}\b/g, (id) => this.hostOf(id) || id);
  }

  /** Runs `go`, which switches labs, and ignores all further frames. If it fails, the current lab is resynchronized. */
  async leave(go: () => Promise<unknown>): Promise<void> {
    this.#leaving = true;
    try {
      await go();
    } catch (error) {
      this.#leaving = false;
      this.#link.resync();
      throw error;
    }
  }

  /**
   * A new connection starts with the backend's default lab, so request this window's lab if that is a different one.
   */
  #askForOwn(state: LabState): void {
    const wanted = wantedLab();
    if (wanted === "" || state.lab.id === undefined || state.lab.id === wanted) this.#away = false;
    else if (!this.#away) {
      const shown = this.call("labs.open", { id: wanted, left: "runs" });
      this.#away = true;
      shown.catch(() => {
        // The lab no longer exists, or the connection was lost.
        if (this.online) wantLab("");
        this.#away = false;
        this.#link.resync();
      });
    }
  }

  /**
   * The backend switched this window to another lab, because the old one is shutting down. Reload to clear its state.
   */
  #reloadWith(id: string): void {
    this.#leaving = true;
    wantLab(id);
    location.reload();
  }

  #receive(frame: BackendFrame): void {
    if (this.#leaving) return;
    if (frame.type === "snapshot" && this.#settled && frame.state.lab.id !== this.present?.lab.id)
      return this.#reloadWith(frame.state.lab.id ?? "");
    if (frame.type === "snapshot") this.#askForOwn(frame.state);
    if (this.#away) return;
    if (frame.type === "snapshot") {
      this.#settled = true;
      this.#seq = frame.seq;
      this.#pending = [];
      if (frame.state.lab.startedAt !== this.present?.lab.startedAt)
        [this.terms, this.faultSpans] = [[], faultsOfTimeline(frame.state)];
      this.#show(frame.state);
      this.seenAt = this.#frameAt = Date.now();
      this.#snapshots += 1;
      for (const listener of this.#snapshotListeners) listener();
    } else if (frame.type === "changes") {
      if (frame.seq <= this.#seq) return;
      if (frame.seq !== this.#seq + 1) {
        // A frame was missed, so later changes cannot be applied. Request a new snapshot.
        this.#link.resync();
        return;
      }
      this.#seq = frame.seq;
      this.#frameAt = Date.now();
      // In slow motion, the user follows every message without touching the window.
      const isSlow = this.present?.faults.some(({ kind }) => kind === "slow-motion") === true;
      if (isSlow || !frame.changes.every(isRoutine)) this.#activity.wake();
      for (const change of frame.changes) this.#take(change);
      // A hidden window gets no animation frames, and a calm window gets only one update a second.
      if (document.hidden || this.#activity.isCalm || this.#pending.length > PENDING_MAX) this.#apply();
      else if (
        frame.changes.some((change) => !isEvent(change) && (change.type !== "log" || this.#logsAreDue(frame.changes)))
      )
        this.#askFrame();
      else if (this.#pending.length > 0)
        this.#unseen ??= setTimeout(() => this.#askFrame(), this.#logReaders > 0 ? FLOOD_MS : UNSEEN_MS);
    }
  }

  #logsAreDue(changes: readonly Change[]): boolean {
    if (this.#logReaders === 0) return false;
    const flood = changes.some((change) => change.type === "log" && change.appended.length >= FLOOD_ENTRIES);
    return !flood || performance.now() - this.#appliedAt >= FLOOD_MS;
  }

  #take(change: Change): void {
    if (isEvent(change)) {
      if (this.past !== null && !change.type.startsWith("terminal.")) return;
      for (const listener of this.#listeners.get(change.type) ?? []) (listener as (event: EventChange) => void)(change);
      if (change.type !== "terminal.closed") return;
    }
    this.#pending.push(change);
  }

  #askFrame(): void {
    if (this.#frameAsked) return;
    this.#frameAsked = true;
    requestAnimationFrame(() => {
      this.#frameAsked = false;
      this.#apply();
    });
  }

  #apply(): void {
    clearTimeout(this.#unseen);
    this.#unseen = undefined;
    this.#appliedAt = performance.now();
    const pending = this.#pending;
    this.#pending = [];
    if (this.present !== null && pending.length > 0) this.#show(pending.reduce(reduce, this.present));
  }

  #advanceStrip(stepMs: number): void {
    if (Date.now() - this.updatedAt >= stepMs) this.updatedAt = Date.now();
  }

  #show(state: LabState): void {
    const now = Date.now();
    this.present = state;
    this.#advanceStrip(this.#activity.isCalm ? CALM_STRIP_STEP_MS : STRIP_STEP_MS);
    const { leader, term } = clusterStatusOf(state);
    this.terms = withObservation(
      this.terms.length === 0 ? spansOfTimeline(state) : this.terms,
      now,
      term,
      leader !== null,
    );
    this.faultSpans = withFaults(this.faultSpans, faultOnsetsOf(state), now);
  }
}
