/**
 * The lab as the window knows it: the snapshot with changes applied, at most once a frame. Things that are events and not
 * state (messages, keys that changed, terminal output) go to listeners at once.
 */
import type {
  Change,
  CommandName,
  Commands,
  DisconnectReason,
  HostFrame,
  HostLink,
} from "../../core/contract/protocol.ts";
import { reduce } from "../../core/contract/reduce.ts";
import type { Answers, Views } from "../../core/contract/recording.ts";
import type { LabState, MailView, MemberView, TimelineEvent } from "../../core/contract/state.ts";
import type { LookTopic } from "../../core/contract/watching.ts";
import { faultRows } from "../derive/fault-rows.ts";
import { sentenceOf, standingOf } from "../derive/sentence.ts";
import { CommandChannel } from "../link/commands.ts";
import { spansOfTimeline, withFaults, withObservation } from "./history.ts";
import type { FaultSpan, TermSpan } from "./history.ts";
import { wantedLab, wantLab } from "./which-lab.ts";
import { text } from "../text/index.ts";

type EventChange = Extract<
  Change,
  {
    type:
      | "messages"
      | "keys"
      | "snapshots"
      | "meters"
      | "watching"
      | "journal"
      | "kubernetes"
      | "terminal.output"
      | "terminal.closed";
  }
>;
type EventListener<T extends EventChange["type"]> = (change: Extract<EventChange, { type: T }>) => void;

/** What no view shows may wait so long for something to be drawn with it, ms. */
const UNSEEN_MS = 250;
/** Under load the strip goes on in such steps, ms. */
const TOLD_MS = 1000;
/** So long the picture may be without news before it goes on by itself, ms: a page that is drawn for the time alone costs, too. */
const SILENT_MS = 5000;
/** So many entries at once are a flood: nobody reads each of them, and a picture of the newest so often is enough, ms. Fewer are drawn as they come. */
const FLOOD_ENTRIES = 8;
const FLOOD_MS = 50;
/** Changes that may wait for a frame; a window in the background draws none and must not hoard. */
const PENDING_MAX = 4000;
const EVENTS: ReadonlySet<string> = new Set<EventChange["type"]>([
  "messages",
  "keys",
  "snapshots",
  "meters",
  "watching",
  "journal",
  "kubernetes",
  "terminal.output",
  "terminal.closed",
]);
/** What is asked of the host whatever is on the screen. */
const OF_NOW: ReadonlySet<CommandName> = new Set<CommandName>([
  "recording.span",
  "recording.read",
  "recording.keys.list",
  "recording.keys.get",
  "recording.keys.history",
  "recording.keys.read",
  "view.look",
  "window.keep",
  "terminal.open",
  "terminal.attach",
  "terminal.resize",
]);
/** What the store held is asked of the recording while that is on the screen. */
const OF_KEYS: ReadonlySet<CommandName> = new Set<CommandName>(["keys.list", "keys.get", "keys.history"]);
const NO_MAIL: MailView = { stepping: false, letters: [] };

function isEvent(change: Change): change is EventChange {
  return EVENTS.has(change.type);
}

/** What can be asked of the store, now and of the past. */
export type KeyQuestion = {
  [K in "keys.list" | "keys.get" | "keys.history"]: { readonly name: K; readonly args: Commands[K]["args"] };
}["keys.list" | "keys.get" | "keys.history"];

/** A moment of a recording. */
export interface PastMoment {
  readonly state: LabState;
  /** wall ms */
  readonly at: number;
  /** what was known of requests and measurements; also of later ones: each has its own time */
  readonly answers: Answers | undefined;
  /** watchers, leases and snapshot files as they were told last */
  readonly views: Views;
  /** what the store held */
  readonly keys: (question: KeyQuestion) => Promise<unknown>;
}

export class LabStore {
  /** the lab as its host told it last, whatever is on the screen */
  present = $state.raw<LabState | null>(null);
  /** a moment of a recording that is on the screen instead */
  past = $state.raw<PastMoment | null>(null);
  /** what is on the screen */
  readonly state = $derived(this.past === null ? this.present : this.past.state);
  /** the host can be reached */
  online = $state(false);
  /** what is on the screen is live, and commands can be given */
  readonly connected = $derived(this.online && this.past === null);
  reason = $state<DisconnectReason>("");
  /** the host was there and is gone; it may come back */
  readonly away = $derived(!this.online && this.reason === "away");
  /** wall ms of the last frame that came before the host went away; while it is there, of the last snapshot */
  seenAt = $state(0);
  /** wall ms to which the strip goes: about that of the newest news, and now and then the time itself when there are none */
  toldAt = $state(0);
  /** goes up with every snapshot: whoever keeps a copy of its own starts anew */
  epoch = $state(0);
  terms = $state.raw<readonly TermSpan[]>([]);
  faultSpans = $state.raw<readonly FaultSpan[]>([]);

  readonly members = $derived<readonly MemberView[]>(this.state?.members ?? []);
  readonly faults = $derived(this.state?.faults ?? []);
  readonly #hosts = $derived(this.members.map((member) => member.host).join(" "));
  /** the same as they are read and undone */
  readonly faultRows = $derived(faultRows(this.faults, this.#hosts.split(" ")));
  readonly mail = $derived<MailView>(this.state?.mail ?? NO_MAIL);
  readonly #timeline = $derived<readonly TimelineEvent[]>(this.state?.timeline ?? []);
  /** by time, newest last: members' batches arrive one after the other and overlap */
  readonly events = $derived([...this.#timeline].sort((a, b) => a.at - b.at || a.id - b.id));
  readonly standing = $derived(this.state === null ? null : standingOf(this.state));
  /** hosts are there, and no etcd on any of them */
  readonly bare = $derived(this.members.length > 0 && this.standing?.members === 0);
  readonly sentence = $derived(sentenceOf(this.state, this.online || this.past !== null, this.reason, this.seenAt));
  readonly term = $derived(this.standing?.term ?? 0);

  readonly #link: HostLink;
  readonly #commands: CommandChannel;
  readonly #listeners = new Map<EventChange["type"], Set<(change: never) => void>>();
  /** this window among others of the lab */
  readonly #viewer = `w${Math.random().toString(36).slice(2)}`;
  #seq = -1;
  #pending: Change[] = [];
  #frameAsked = false;
  #frameAt = 0;
  #logReaders = 0;
  #appliedAt = -Infinity;
  #unseen: ReturnType<typeof setTimeout> | undefined;
  /** what comes is of another lab than the one that this window asked for */
  #away = false;
  /** this window is about to begin anew with another lab */
  #leaving = false;
  /** since the connection began, the lab of this window has been on the screen */
  #settled = false;
  readonly #waiting: (() => void)[] = [];

  constructor(link: HostLink) {
    this.#link = link;
    this.#commands = new CommandChannel(link);
    link.onConnection((connected, reason) => {
      this.online = connected;
      this.reason = reason;
      if (!connected) {
        this.#settled = false;
        this.seenAt = this.#frameAt;
      }
      if (!this.away) for (const back of this.#waiting.splice(0)) back();
    });
    link.onFrame((frame) => this.#receive(frame));
    setInterval(() => {
      if (this.online && Date.now() - this.toldAt >= SILENT_MS) this.toldAt = Date.now();
    }, SILENT_MS);
  }

  call<K extends CommandName>(name: K, args: Commands[K]["args"]): Promise<Commands[K]["reply"]> {
    // an answer of now is not to be taken for one of then
    if (this.past !== null && OF_KEYS.has(name))
      return this.past.keys({ name, args } as unknown as KeyQuestion) as Promise<Commands[K]["reply"]>;
    if (this.past !== null && !OF_NOW.has(name) && !name.startsWith("labs.") && !name.startsWith("drill"))
      return Promise.reject(new Error(text.rewind.notThen));
    return this.#commands.call(name, args);
  }

  /** Comes to pass at once unless the host is known to be away; then when it is back. Nothing is to be asked of it before. */
  reachable(): Promise<void> {
    return this.away ? new Promise((resolve) => this.#waiting.push(resolve)) : Promise.resolve();
  }

  /** Tells listeners of what came to pass in a recording at that moment. */
  replay(change: Extract<EventChange, { type: "messages" }>): void {
    for (const listener of this.#listeners.get("messages") ?? []) (listener as (event: EventChange) => void)(change);
  }

  /** Returns the way to stop listening. */
  on<T extends EventChange["type"]>(type: T, listener: EventListener<T>): () => void {
    const listeners = this.#listeners.get(type) ?? new Set();
    this.#listeners.set(type, listeners);
    listeners.add(listener as (change: never) => void);
    return () => listeners.delete(listener as (change: never) => void);
  }

  member(host: string): MemberView | undefined {
    return this.members.find((member) => member.host === host);
  }

  /** Tells the lab that this window looks at something, until what comes back is called. Again after each new connection. */
  look(topic: LookTopic, host = ""): () => void {
    const tell = (on: boolean): void =>
      void this.call("view.look", { viewer: this.#viewer, topic, host, on }).catch(() => undefined);
    tell(true);
    return () => this.online && tell(false);
  }

  /** Entries are drawn when they come, and not when something else is, until what comes back is called. */
  readLogs(): () => void {
    this.#logReaders += 1;
    return () => (this.#logReaders -= 1);
  }

  /** Host name of a member id; "" when no member has it. */
  hostOf(id: string): string {
    return this.members.find((member) => member.id === id)?.host ?? "";
  }

  /** Words of a member's own, which knows others by id, with the names that the lab knows them by. */
  named(words: string): string {
    return words.replace(/\b[0-9a-f]{12,16}\b/g, (id) => this.hostOf(id) || id);
  }

  /** On the way to another lab nothing that comes is for the screen any more; where the way is barred, all is as before. */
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

  /** A connection begins with the lab that the host shows first: this window asks for its own. */
  #askForOwn(state: LabState): void {
    const wanted = wantedLab();
    if (wanted === "" || state.lab.id === undefined || state.lab.id === wanted) this.#away = false;
    else if (!this.#away) {
      const shown = this.call("labs.open", { id: wanted, left: "runs" });
      this.#away = true;
      shown.catch(() => {
        // it is gone meanwhile, or the connection is
        if (this.online) wantLab("");
        this.#away = false;
        this.#link.resync();
      });
    }
  }

  /** The host shows another lab here, because the one before is about to end: nothing of that is to stay on the screen. */
  #beginAnew(id: string): void {
    this.#leaving = true;
    wantLab(id);
    location.reload();
  }

  #receive(frame: HostFrame): void {
    if (this.#leaving) return;
    if (frame.type === "snapshot" && this.#settled && frame.state.lab.id !== this.present?.lab.id)
      return this.#beginAnew(frame.state.lab.id ?? "");
    if (frame.type === "snapshot") this.#askForOwn(frame.state);
    if (this.#away) return;
    if (frame.type === "snapshot") {
      this.#settled = true;
      this.#seq = frame.seq;
      this.#pending = [];
      this.#show(frame.state);
      if (this.terms.length === 0) this.terms = spansOfTimeline(frame.state);
      this.epoch += 1;
      this.seenAt = this.#frameAt = Date.now();
    } else if (frame.type === "changes") {
      if (frame.seq <= this.#seq) return;
      if (frame.seq !== this.#seq + 1) {
        // One was missed: what follows cannot be applied. The next snapshot makes it whole.
        this.#link.resync();
        return;
      }
      this.#seq = frame.seq;
      this.#frameAt = Date.now();
      for (const change of frame.changes) this.#take(change);
      if (this.#pending.length > PENDING_MAX) this.#apply();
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
    const apply = (): void => {
      this.#frameAsked = false;
      this.#apply();
    };
    if (document.hidden) setTimeout(apply, 250);
    else requestAnimationFrame(apply);
  }

  #apply(): void {
    clearTimeout(this.#unseen);
    this.#unseen = undefined;
    this.#appliedAt = performance.now();
    const pending = this.#pending;
    this.#pending = [];
    if (this.present !== null && pending.length > 0) this.#show(pending.reduce(reduce, this.present));
  }

  #show(state: LabState): void {
    const now = Date.now();
    this.present = state;
    if (now - this.toldAt >= TOLD_MS) this.toldAt = now;
    const { leader, term } = standingOf(state);
    this.terms = withObservation(
      this.terms.length === 0 ? spansOfTimeline(state) : this.terms,
      now,
      term,
      leader !== null,
    );
    this.faultSpans = withFaults(this.faultSpans, state.faults, now);
  }
}
