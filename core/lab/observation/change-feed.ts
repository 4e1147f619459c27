/**
 * The lab's one ordered stream of changes. What happens within a frame's time is gathered and told at once; the state is
 * made from the same changes by the same function as in the window, so a snapshot and the stream cannot differ.
 */
import type { Clock, Timer } from "../../base/platform/clock.ts";
import type { ChangesFrame } from "../../contract/host.ts";
import type { Change } from "../../contract/protocol.ts";
import { reduce } from "../../contract/reduce.ts";
import {
  type ActiveFault,
  type LabState,
  type LogEntryView,
  LOG_WINDOW,
  type MailView,
  type MemberView,
  type MessageMark,
  type RaftView,
  type ServiceView,
  type TerminalView,
  type TimelineEvent,
} from "../../contract/state.ts";
import { Marks } from "./marks.ts";
import { Pace } from "./pace.ts";

/** Between two frames, ms: thirty a second are as live as sixty, for half of what drawing takes. */
const FRAME_MS = 33;
/** What happens after a quiet time waits only for what comes with it, ms. */
const GATHER_MS = 2;
/** What only says that time went by may wait so long for something to go along with: a lab at rest is told with its heartbeats, ms. */
const CALM_MS = 3000;
/** Of a follower's time to its election: when so much is gone, it has missed its leader's heartbeats. */
const ALONE_SHARE = 0.3;
/** Another of these is news at once, ... */
const WHO = ["role", "term", "vote", "lead"] as const satisfies readonly (keyof RaftView)[];
/** ... and these are numbers that go on. */
const HOW_FAR = [
  "firstIndex",
  "lastIndex",
  "commit",
  "applied",
  "revision",
] as const satisfies readonly (keyof RaftView)[];
/** Characters of one terminal's output in one frame's change; more makes another change. */
const OUTPUT_CHARS = 64 * 1024;
/** Keys named in one frame; more means: ask again. */
const KEYS_MAX = 64;

export type PassingChange = Extract<Change, { type: "snapshots" | "meters" | "watching" | "journal" | "kubernetes" }>;

interface PendingLog {
  appended: LogEntryView[];
  truncatedFrom: number;
  firstIndex: number;
  durableIndex: number;
}

export class ChangeFeed {
  private seq = 0;
  private readonly listeners = new Set<(frame: ChangesFrame) => void>();
  private recorder: ((frame: ChangesFrame) => void) | undefined;
  private timer: Timer | undefined;
  private timerAt = Infinity;
  private flushedAt = -Infinity;
  private readonly members = new Map<string, MemberView>();
  private readonly memberPace = new Pace();
  private readonly logs: { host: string; log: PendingLog }[] = [];
  private timeline: TimelineEvent[] = [];
  private readonly marks = new Marks();
  private readonly markPace = new Pace();
  private lab: LabState["lab"] | undefined;
  private faults: readonly ActiveFault[] | undefined;
  private mail: MailView | undefined;
  private services: readonly ServiceView[] | undefined;
  private terminals: readonly TerminalView[] | undefined;
  /** what is told once and kept nowhere: samples, watchers, lines of logs, snapshot files */
  private passing: Change[] = [];
  private keys: { revision: number; keys: Set<string>; all: boolean } | undefined;
  /** terminal output and ends, in order */
  private terminalWords: Change[] = [];

  constructor(
    private readonly clock: Clock,
    private current: LabState,
  ) {}

  get state(): LabState {
    return this.current;
  }
  get watched(): boolean {
    return this.listeners.size > 0;
  }

  snapshot(): { seq: number; state: LabState } {
    this.flush();
    return { seq: this.seq, state: this.current };
  }

  subscribe(listener: (frame: ChangesFrame) => void): () => void {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  }

  /** Gets every frame, yet counts as nobody who looks: recording makes no member tell more. */
  record(recorder: (frame: ChangesFrame) => void): void {
    this.recorder = recorder;
  }

  /** It is another than before: told at once. */
  member(view: MemberView): void {
    this.members.set(view.host, view);
    this.arm(this.memberPace.need(this.clock.monotonic()));
  }
  /** It has told of itself again. */
  observed(view: MemberView): void {
    const before = this.members.get(view.host) ?? this.current.members.find((known) => known.host === view.host);
    this.members.set(view.host, view);
    const now = this.clock.monotonic();
    const news = newsIn(view.raft, before?.raft ?? null);
    this.arm(news === "who" ? this.memberPace.need(now) : this.memberPace.want(now, news === "how far" ? 0 : CALM_MS));
  }

  /** entries put behind what `host` holds */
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
    if (!this.isNews(host, { appended: [], truncatedFrom: 0, firstIndex: 0, durableIndex: index })) return;
    const log = this.logOf(host);
    log.durableIndex = Math.max(log.durableIndex, index);
  }
  compacted(host: string, firstIndex: number): void {
    if (!this.isNews(host, { appended: [], truncatedFrom: 0, firstIndex, durableIndex: 0 })) return;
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
  setMail(mail: MailView): void {
    this.mail = mail;
    this.arm();
  }
  setServices(services: readonly ServiceView[]): void {
    this.services = services;
    this.arm();
  }
  setTerminals(terminals: readonly TerminalView[]): void {
    this.terminals = terminals;
    this.arm();
  }
  /** @param keys base64; none: any may have changed */
  keysChanged(revision: number, keys: readonly string[]): void {
    this.keys ??= { revision, keys: new Set(), all: false };
    this.keys.all ||= keys.length === 0 || this.keys.keys.size > KEYS_MAX;
    if (this.keys.all) keys = [];
    this.keys.revision = Math.max(this.keys.revision, revision);
    for (const key of keys) this.keys.keys.add(key);
    this.arm();
  }
  /** For whoever looks; nothing of it is in the state. Of two that say all of the same thing the later one is told. */
  pass(change: PassingChange): void {
    // snapshot files are told only when something about them changed: whoever comes later is to know them, too
    if (this.listeners.size === 0 && change.type !== "snapshots") return;
    if (change.type !== "meters" && change.type !== "journal" && change.type !== "kubernetes") {
      const same = (one: Change): boolean =>
        one.type === change.type &&
        (one.type !== "watching" || (change.type === "watching" && one.watching.host === change.watching.host));
      this.passing = this.passing.filter((one) => !same(one));
    }
    this.passing.push(change);
    this.arm(change.type === "meters" ? CALM_MS : 0);
  }
  terminalOutput(id: string, data: string): void {
    const last = this.terminalWords.at(-1);
    if (last?.type === "terminal.output" && last.id === id && last.data.length < OUTPUT_CHARS) {
      this.terminalWords[this.terminalWords.length - 1] = { ...last, data: last.data + data };
    } else this.terminalWords.push({ type: "terminal.output", id, data });
    this.arm();
  }
  terminalClosed(id: string, code: number): void {
    this.terminalWords.push({ type: "terminal.closed", id, code });
    this.arm();
  }

  /** Tells now what has been gathered. */
  flush(): void {
    const now = this.clock.monotonic();
    for (const pace of [this.memberPace, this.markPace]) pace.need(now);
    this.tell();
  }

  private tell(): void {
    this.timer?.cancel();
    this.timer = undefined;
    this.timerAt = Infinity;
    const now = this.clock.monotonic();
    const changes = this.take(now);
    if (changes.length > 0) this.flushedAt = now;
    // what may wait longer waits on
    const next = Math.min(this.memberPace.dueAt, this.markPace.dueAt);
    if (next !== Infinity) this.arm(next - now);
    if (changes.length === 0) return;
    for (const change of changes) this.current = reduce(this.current, change);
    this.seq++;
    const frame: ChangesFrame = { type: "changes", seq: this.seq, at: this.clock.now(), changes };
    this.recorder?.(frame);
    for (const listener of [...this.listeners]) listener(frame);
  }

  stop(): void {
    this.timer?.cancel();
    this.listeners.clear();
    this.recorder = undefined;
  }

  /** @param wait what there is to tell may wait so long, ms */
  private arm(wait = 0): void {
    const now = this.clock.monotonic();
    const at = Math.max(now + Math.max(GATHER_MS, wait), this.flushedAt + FRAME_MS);
    if (at >= this.timerAt) return;
    this.timer?.cancel();
    this.timerAt = at;
    this.timer = this.clock.after(at - now, () => this.tell());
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
      this.memberPace.told(now, this.members.size > 0);
      this.members.clear();
    }
    for (const { host, log } of this.logs.splice(0))
      if (this.isNews(host, log))
        changes.push({ type: "log", host, ...log, appended: log.appended.slice(-LOG_WINDOW) });
    if (this.faults !== undefined) changes.push({ type: "faults", faults: this.faults });
    if (this.mail !== undefined) changes.push({ type: "mail", mail: this.mail });
    if (this.services !== undefined) changes.push({ type: "services", services: this.services });
    if (this.terminals !== undefined) changes.push({ type: "terminals", terminals: this.terminals });
    if (this.timeline.length > 0) changes.push({ type: "timeline", events: this.timeline });
    if (isTime && (this.markPace.dueAt <= now || this.markPace.isNear(now))) {
      const { marks, unsampled } = this.marks.take(now);
      if (marks.length > 0 || unsampled > 0) changes.push({ type: "messages", marks, unsampled });
      this.markPace.told(now, marks.length > 0);
    }
    if (this.keys !== undefined) {
      changes.push({
        type: "keys",
        revision: this.keys.revision,
        keys: this.keys.all || this.keys.keys.size > KEYS_MAX ? [] : [...this.keys.keys],
      });
    }
    changes.push(...this.passing, ...this.terminalWords);
    this.passing = [];
    this.mail = undefined;
    this.faults = this.services = this.terminals = this.keys = undefined;
    this.timeline = [];
    this.terminalWords = [];
    return changes;
  }

  /** Members tell again and again how far their disks are. */
  private isNews(host: string, log: PendingLog): boolean {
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

/** What a member's word of itself has that is new. One that stands for election, or whose clock is moved by hand, is watched closely. */
function newsIn(now: RaftView | null, before: RaftView | null): "who" | "how far" | "" {
  if (now === null || before === null || now.stepping || now.role.endsWith("candidate")) return "who";
  if (WHO.some((name) => now[name] !== before[name]) || now.alarms.join() !== before.alarms.join()) return "who";
  const alone = now.role !== "leader" && now.electionElapsed > now.electionTimeout * ALONE_SHARE;
  return alone || HOW_FAR.some((name) => now[name] !== before[name]) ? "how far" : "";
}
