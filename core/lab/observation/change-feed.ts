/**
 * The lab's single ordered stream of changes, batched into frames. The state is computed from the same changes by the
 * same reducer as in the UI, so a snapshot and the stream cannot diverge.
 */
import type { Clock, Timer } from "../../base/platform/clock.ts";
import type { ChangesFrame } from "../../contract/backend.ts";
import type { ControlPlaneView } from "../../contract/control-plane/state.ts";
import type { Change } from "../../contract/changes.ts";
import { reduce } from "../../contract/reduce.ts";
import type { LabState } from "../../contract/state.ts";
import type { ActiveFault } from "../../contract/faults/state.ts";
import { type LogEntryView, LOG_WINDOW, type StepModeView, type MessageMark } from "../../contract/raft/state.ts";
import type { MemberView, RaftView, ServiceView } from "../../contract/members/state.ts";
import type { TerminalView } from "../../contract/terminals/state.ts";
import type { TimelineEvent } from "../../contract/timeline/state.ts";
import { Marks } from "./marks.ts";
import { Throttle } from "./throttle.ts";

/** Minimum ms between frames. 30 per second look as live as 60, at half the rendering cost. */
const FRAME_MS = 33;
/** After an idle period, a change waits only this many ms for related changes. */
const GATHER_MS = 2;
/**
 * An update in which only time has advanced may wait this many ms for another frame, so an idle lab sends frames only
 * with its heartbeats.
 */
const CALM_MS = 3000;
/** A follower that has used up this fraction of its election timeout has missed heartbeats. */
const ALONE_SHARE = 0.3;
/** A change in one of these fields is sent at once. */
const WHO = ["role", "term", "vote", "lead"] as const satisfies readonly (keyof RaftView)[];
/** Changes in these counters are throttled. */
const HOW_FAR = [
  "firstIndex",
  "lastIndex",
  "commit",
  "applied",
  "revision",
] as const satisfies readonly (keyof RaftView)[];
/** Terminal output is merged into one change up to this many characters. */
const OUTPUT_CHARS = 64 * 1024;
/** Maximum keys listed in one frame. With more, the UI reloads its keys. */
const KEYS_MAX = 64;

export type TransientChange = Extract<
  Change,
  { type: "snapshots" | "meters" | "watching" | "journal" | "kubernetes" | "traffic" }
>;

interface PendingLog {
  appended: LogEntryView[];
  truncatedFrom: number;
  firstIndex: number;
  durableIndex: number;
}

export class ChangeFeed {
  private seq = 0;
  private readonly listeners = new Map<(frame: ChangesFrame) => void, { readonly isHidden: boolean }>();
  private recorder: ((frame: ChangesFrame) => void) | undefined;
  private filter: ((change: Change) => Change[]) | undefined;
  private timer: Timer | undefined;
  private timerAt = Infinity;
  private flushedAt = -Infinity;
  private readonly members = new Map<string, MemberView>();
  private readonly memberPace = new Throttle();
  private readonly logs: { host: string; log: PendingLog }[] = [];
  private timeline: TimelineEvent[] = [];
  private readonly marks = new Marks();
  private readonly markPace = new Throttle();
  private lab: LabState["lab"] | undefined;
  private faults: readonly ActiveFault[] | undefined;
  private mail: StepModeView | undefined;
  private services: readonly ServiceView[] | undefined;
  private controlPlane: Partial<ControlPlaneView> = {};
  /** by part: the JSON that was last set */
  private readonly controlPlaneTexts = new Map<string, string>();
  private terminals: readonly TerminalView[] | undefined;
  /** transient changes, which are not part of the state: samples, watchers, log lines, snapshot files */
  private transient: Change[] = [];
  private keys: { revision: number; keys: Set<string>; all: boolean } | undefined;
  /** terminal output and exits, in order */
  private terminalChanges: Change[] = [];

  constructor(
    private readonly clock: Clock,
    private current: LabState,
  ) {}

  get state(): LabState {
    return this.current;
  }
  /** Whether a subscriber shows the lab. */
  get watched(): boolean {
    return [...this.listeners.values()].some(({ isHidden }) => !isHidden);
  }

  snapshot(): { seq: number; state: LabState } {
    this.flush();
    return { seq: this.seq, state: this.current };
  }

  subscribe(listener: (frame: ChangesFrame) => void, isHidden = false): () => void {
    this.listeners.set(listener, { isHidden });
    return () => this.listeners.delete(listener);
  }

  /** The recorder gets every frame but does not count as a subscriber, so recording causes no extra telemetry. */
  record(recorder: (frame: ChangesFrame) => void): void {
    this.recorder = recorder;
  }

  /** A change to the member's process or host, which is sent at once. */
  member(view: MemberView): void {
    this.members.set(view.host, view);
    this.arm(this.memberPace.need(this.clock.monotonic()));
  }
  /** A new state report from the member. */
  observed(view: MemberView): void {
    const before = this.members.get(view.host) ?? this.current.members.find((known) => known.host === view.host);
    this.members.set(view.host, view);
    const now = this.clock.monotonic();
    const change = changeIn(view.raft, before?.raft ?? null);
    this.arm(
      change === "who" ? this.memberPace.need(now) : this.memberPace.want(now, change === "how far" ? 0 : CALM_MS),
    );
  }

  /** Entries appended to the Raft log of `host`. */
  appended(host: string, entries: readonly LogEntryView[]): void {
    const log = this.logOf(host);
    log.appended.push(...entries);
    if (log.appended.length > LOG_WINDOW * 2) log.appended = log.appended.slice(-LOG_WINDOW);
  }
  truncated(host: string, fromIndex: number): void {
    const last = this.logs.findLast((one) => one.host === host);
    if (last === undefined || last.log.appended.length > 0)
      this.logs.push({ host, log: { appended: [], truncatedFrom: fromIndex, firstIndex: 0, durableIndex: 0 } });
    else
      last.log.truncatedFrom = last.log.truncatedFrom === 0 ? fromIndex : Math.min(last.log.truncatedFrom, fromIndex);
    this.arm();
  }
  durable(host: string, index: number): void {
    if (!this.hasChanged(host, { appended: [], truncatedFrom: 0, firstIndex: 0, durableIndex: index })) return;
    const log = this.logOf(host);
    log.durableIndex = Math.max(log.durableIndex, index);
  }
  compacted(host: string, firstIndex: number): void {
    if (!this.hasChanged(host, { appended: [], truncatedFrom: 0, firstIndex, durableIndex: 0 })) return;
    const log = this.logOf(host);
    log.firstIndex = Math.max(log.firstIndex, firstIndex);
  }

  event(event: TimelineEvent): void {
    this.timeline.push(event);
    this.arm();
  }

  message(mark: MessageMark): void {
    const now = this.clock.monotonic();
    const patience = this.marks.add(mark, now);
    if (patience !== Infinity) this.arm(this.markPace.want(now, patience));
  }
  messagesMissed(count: number): void {
    this.marks.miss(count);
    if (count > 0) this.arm(this.markPace.want(this.clock.monotonic()));
  }

  setLab(lab: LabState["lab"]): void {
    this.lab = lab;
    this.arm();
  }
  setFaults(faults: readonly ActiveFault[]): void {
    this.faults = faults;
    this.arm();
  }
  setMail(mail: StepModeView): void {
    this.mail = mail;
    this.arm();
  }
  setServices(services: readonly ServiceView[]): void {
    this.services = services;
    this.arm();
  }
  /** Only the parts that have changed are sent. @param wait how long they may wait for another change, in ms */
  setControlPlane(parts: Partial<ControlPlaneView>, wait = 0): void {
    for (const [name, part] of Object.entries(parts)) {
      const text = JSON.stringify(part);
      if (text === this.controlPlaneTexts.get(name)) continue;
      this.controlPlaneTexts.set(name, text);
      this.controlPlane = { ...this.controlPlane, [name]: part };
      this.arm(wait);
    }
  }
  setTerminals(terminals: readonly TerminalView[]): void {
    this.terminals = terminals;
    this.arm();
  }
  /** @param keys base64; empty if any key may have changed */
  keysChanged(revision: number, keys: readonly string[]): void {
    this.keys ??= { revision, keys: new Set(), all: false };
    this.keys.all ||= keys.length === 0 || this.keys.keys.size > KEYS_MAX;
    if (this.keys.all) keys = [];
    this.keys.revision = Math.max(this.keys.revision, revision);
    for (const key of keys) this.keys.keys.add(key);
    this.arm();
  }
  /**
   * Sends a transient change to the subscribers. A pending full report is replaced by a later one of the same thing.
   */
  pass(change: TransientChange, wait = change.type === "meters" ? CALM_MS : 0): void {
    // snapshot files are sent only when they change, so they must be recorded even without subscribers
    if (!this.watched && change.type !== "snapshots") return;
    if (change.type === "snapshots" || change.type === "watching") {
      const same = (one: Change): boolean =>
        one.type === change.type &&
        (one.type !== "watching" || (change.type === "watching" && one.watching.host === change.watching.host));
      this.transient = this.transient.filter((one) => !same(one));
    }
    this.transient.push(change);
    this.arm(wait);
  }
  terminalOutput(id: string, data: string): void {
    const last = this.terminalChanges.at(-1);
    if (last?.type === "terminal.output" && last.id === id && last.data.length < OUTPUT_CHARS) {
      this.terminalChanges[this.terminalChanges.length - 1] = { ...last, data: last.data + data };
    } else this.terminalChanges.push({ type: "terminal.output", id, data });
    this.arm();
  }
  terminalClosed(id: string, code: number): void {
    this.terminalChanges.push({ type: "terminal.closed", id, code });
    this.arm();
  }

  /** Sends all pending changes now. */
  flush(): void {
    const now = this.clock.monotonic();
    for (const pace of [this.memberPace, this.markPace]) pace.need(now);
    this.report();
  }

  /** Sends `changes` as they are, and passes all later ones through `filter`. */
  restate(changes: readonly Change[], filter?: (change: Change) => Change[]): void {
    this.filter = filter;
    this.send(changes);
  }

  private report(): void {
    this.timer?.cancel();
    this.timer = undefined;
    this.timerAt = Infinity;
    const now = this.clock.monotonic();
    const changes = this.take(now);
    if (changes.length > 0) this.flushedAt = now;
    // changes that are not due yet stay pending
    const next = Math.min(this.memberPace.dueAt, this.markPace.dueAt);
    if (next !== Infinity) this.arm(next - now);
    this.send(this.filter === undefined ? changes : changes.flatMap(this.filter));
  }

  private send(changes: readonly Change[]): void {
    if (changes.length === 0) return;
    for (const change of changes) this.current = reduce(this.current, change);
    this.seq++;
    const frame: ChangesFrame = { type: "changes", seq: this.seq, at: this.clock.now(), changes };
    this.recorder?.(frame);
    for (const listener of [...this.listeners.keys()]) listener(frame);
  }

  stop(): void {
    this.timer?.cancel();
    this.listeners.clear();
    this.recorder = undefined;
  }

  /** @param wait how long the pending changes may wait, in ms */
  private arm(wait = 0): void {
    const now = this.clock.monotonic();
    const at = Math.max(now + Math.max(GATHER_MS, wait), this.flushedAt + FRAME_MS);
    if (at >= this.timerAt) return;
    this.timer?.cancel();
    this.timerAt = at;
    this.timer = this.clock.after(at - now, () => this.report());
  }

  private logOf(host: string): PendingLog {
    this.arm();
    const known = this.logs.findLast((one) => one.host === host);
    if (known !== undefined) return known.log;
    const log: PendingLog = { appended: [], truncatedFrom: 0, firstIndex: 0, durableIndex: 0 };
    this.logs.push({ host, log });
    return log;
  }

  private take(now: number): Change[] {
    const changes: Change[] = [];
    if (this.lab !== undefined) changes.push({ type: "lab", lab: this.lab });
    this.lab = undefined;
    const isTime = Math.min(this.memberPace.dueAt, this.markPace.dueAt) <= now;
    if (isTime && (this.memberPace.dueAt <= now || this.memberPace.isNear(now))) {
      for (const member of this.members.values()) changes.push({ type: "member", member });
      this.memberPace.reported(now, this.members.size > 0);
      this.members.clear();
    }
    for (const { host, log } of this.logs.splice(0))
      if (this.hasChanged(host, log))
        changes.push({ type: "log", host, ...log, appended: log.appended.slice(-LOG_WINDOW) });
    if (this.faults !== undefined) changes.push({ type: "faults", faults: this.faults });
    if (this.mail !== undefined) changes.push({ type: "mail", mail: this.mail });
    if (this.services !== undefined) changes.push({ type: "services", services: this.services });
    if (this.terminals !== undefined) changes.push({ type: "terminals", terminals: this.terminals });
    if (Object.keys(this.controlPlane).length > 0) changes.push({ type: "control-plane", changed: this.controlPlane });
    this.controlPlane = {};
    if (this.timeline.length > 0) changes.push({ type: "timeline", events: this.timeline });
    if (isTime && (this.markPace.dueAt <= now || this.markPace.isNear(now))) {
      const { marks, unsampled } = this.marks.take(now);
      if (marks.length > 0 || unsampled > 0) changes.push({ type: "messages", marks, unsampled });
      this.markPace.reported(now, marks.length > 0);
    }
    if (this.keys !== undefined) {
      changes.push({
        type: "keys",
        revision: this.keys.revision,
        keys: this.keys.all || this.keys.keys.size > KEYS_MAX ? [] : [...this.keys.keys],
      });
    }
    changes.push(...this.transient, ...this.terminalChanges);
    this.transient = [];
    this.mail = undefined;
    this.faults = this.services = this.terminals = this.keys = undefined;
    this.timeline = [];
    this.terminalChanges = [];
    return changes;
  }

  /** Members report their durable index repeatedly, even if it has not changed. */
  private hasChanged(host: string, log: PendingLog): boolean {
    const known = this.current.logs.find((one) => one.host === host);
    if (
      known === undefined ||
      log.appended.length > 0 ||
      log.truncatedFrom > 0 ||
      this.logs.some((one) => one.host === host)
    )
      return true;
    return log.durableIndex > known.durableIndex || log.firstIndex > (known.entries[0]?.index ?? 0);
  }
}

/** Classifies what is new in a member's report. Every report of a candidate, or of a member in step mode, is urgent. */
function changeIn(now: RaftView | null, before: RaftView | null): "who" | "how far" | "" {
  if (now === null || before === null || now.stepping || now.role.endsWith("candidate")) return "who";
  if (WHO.some((name) => now[name] !== before[name]) || now.alarms.join() !== before.alarms.join()) return "who";
  const alone = now.role !== "leader" && now.electionElapsed > now.electionTimeout * ALONE_SHARE;
  return alone || HOW_FAR.some((name) => now[name] !== before[name]) ? "how far" : "";
}
