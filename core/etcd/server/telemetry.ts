/**
 * What the member tells its lab. Records gather for about a screen frame and go out as one batch. When nobody watches,
 * only the state and happenings are told; when there is more than a budget, records are not even made, only counted.
 * Without a lab every call ends at its first line.
 */
import {
  ConfChange,
  ConfChangeType,
  type Entry,
  EntryType,
  type Message,
  MessageType,
} from "../../base/proto/gen/raftpb.ts";
import { InternalRaftRequest } from "../../base/proto/gen/internalpb.ts";
import type { RequestOp } from "../../base/proto/gen/etcdserverpb.ts";
import { Request as V2Request } from "../../base/proto/gen/v2pb.ts";
import { WireError } from "../../base/proto/wire.ts";
import type { Clock, Timer } from "../../base/platform/clock.ts";
import type { LinkEvent } from "../peer/link-events.ts";
import type { LabChannel } from "../../base/probe/channel.ts";
import type {
  EntryRecord,
  HappeningRecord,
  LetterFate,
  MessageRecord,
  MetersRecord,
  ProbeRecord,
  RequestRecord,
  StateRecord,
  WatchingRecord,
} from "../../base/probe/records.ts";
import { hex } from "./log.ts";

/** between two batches, ms: about a frame */
const BATCH_MS = 16;
/**
 * The same in a rush, when no eye follows single entries and what each record costs is taken from the puts. All members then begin
 * their batches at the same moments of the clock, so that both ends of a link tell of the same messages.
 */
const RUSH_MS = 200;
/** entries a second from which a rush begins, and below which it is over */
const RUSH_FROM = 4000;
const RUSH_UNTIL = 2000;
/** what comes after a quiet time waits only for what comes with it, ms */
const GATHER_MS = 2;
/** passing records in one batch, by kind, so that one does not crowd out another: no entry is missing up to two thousand puts a second */
const passingMax = { entry: 32, message: 16, fsync: 6, commit: 6, applied: 6 };
/** requests in one batch whose steps are told: whole ways of some, and not bits of all */
const REQUESTS_MAX = 4;
/** records that may wait for a lab that is slow */
const WAITING_MAX = 384;
/** states at most this often while things change, and at least once a second; how far it has come is told between them */
const STATE_MIN_MS = 200;
const STATE_MAX_MS = 1000;
/** meters, and watchers and leases while they are asked for */
const GAUGES_MS = 1000;
/** entries of its log that a member tells when somebody begins to look */
const LATEST_MAX = 256;
/** entries of one waiting message that are told one by one */
const LETTER_ENTRIES_MAX = 4;

const messageNames = new Map<number, string>(
  Object.entries(MessageType).map(([name, value]) => [value as number, name]),
);

const nothingPassed = { entry: 0, message: 0, fsync: 0, commit: 0, applied: 0 };

export class Telemetry {
  private watched = false;
  private records: ProbeRecord[] = [];
  private passing: Record<keyof typeof passingMax, number> = { ...nothingPassed };
  private requests = 0;
  private dropped = 0;
  private flushTimer: Timer | undefined;
  private flushedAt = -Infinity;
  private rush = false;
  private stateTimer: Timer | undefined;
  private state: (() => StateRecord) | undefined;
  private latest: ((count: number) => readonly Entry[]) | undefined;
  /** entries were left out for the budget: the log's end is told again when a state's time has passed without new ones */
  private gap: "none" | "growing" | "quiet" = "none";
  private stateSentAt = -Infinity;
  private stateDirty = false;
  private stopped = false;
  private gaugeTimer: Timer | undefined;
  private tellsWatching = false;
  private gauges: (() => WatchingRecord) | undefined;

  constructor(
    private readonly channel: LabChannel | undefined,
    private readonly clock: Clock,
  ) {}

  /** Wall milliseconds with fractions. */
  now(): number {
    return this.clock.now();
  }

  /** True when passing records are wanted at all: for hooks that would cost something by being there. */
  get watching(): boolean {
    return this.watched;
  }

  get attached(): boolean {
    return this.channel !== undefined;
  }

  watch(level: "off" | "on"): void {
    const before = this.watched;
    this.watched = this.channel !== undefined && level === "on";
    if (this.watched && !before) this.tellLatest();
    this.touch();
  }

  /**
   * Starts telling states.
   * @param latest the last entries, so many at most: told to whom begins to watch
   */
  start(state: () => StateRecord, latest: (count: number) => readonly Entry[]): void {
    if (this.channel === undefined) return;
    this.state = state;
    this.latest = latest;
    // whom the lab asked before there was a log is told now
    if (this.watched) this.tellLatest();
    this.pushState();
  }

  /** Begins to tell, once a second, what the member measures, and what `watching` gives while it is asked for. */
  startGauges(meters: () => MetersRecord, watching: () => WatchingRecord): void {
    if (this.channel === undefined) return;
    this.gauges = watching;
    const beat = (): void => {
      this.gaugeTimer = this.clock.after(GAUGES_MS, () => {
        if (this.stopped) return;
        this.pass(meters());
        if (this.tellsWatching) this.pass(watching());
        beat();
      });
    };
    beat();
  }

  /** Watchers and leases are to be told from now on, or no longer. */
  tellWatching(on: boolean): void {
    this.tellsWatching = on;
    if (on && this.gauges !== undefined) this.pass(this.gauges());
  }

  /** Who leads, or what this member is, changed: that does not wait. */
  turned(): void {
    if (this.channel !== undefined) this.pushState();
  }

  /** Something in the state changed. */
  touch(): void {
    if (this.channel === undefined || this.stateDirty) return;
    const age = this.clock.monotonic() - this.stateSentAt;
    if (age >= STATE_MIN_MS) this.pushState();
    else {
      this.stateDirty = true;
      this.pushStateIn(STATE_MIN_MS - age);
    }
  }

  /** @param peer the other member that it is about */
  happening(what: HappeningRecord["what"], term: number, text: string, peer: bigint = 0n): void {
    if (this.channel === undefined) return;
    this.pass({ kind: "happening", at: this.now(), what, term, text, ...(peer === 0n ? {} : { peer: hex(peer) }) });
  }

  /** True when one more passing record of this kind fits; the caller then makes it and hands it to `pass`. Messages that do not are counted. */
  wants(kind: keyof typeof passingMax): boolean {
    if (!this.watched) return false;
    if (this.passing[kind]++ < passingMax[kind]) return true;
    if (kind === "message") this.dropped++;
    return false;
  }

  /** True when the steps of one more request are wanted: then all of them are to be told. */
  wantsRequest(): boolean {
    if (!this.watched || this.requests >= REQUESTS_MAX) return false;
    this.requests++;
    return true;
  }

  letter(letter: number, fate: LetterFate, message: Message): void {
    const { type, to, term, logTerm, index, commit, reject } = message;
    // what asks for the commit index carries the question's name as an entry, which is none of a log
    const entries = isReadIndex(type) ? [] : message.entries;
    this.pass({
      kind: "letter",
      at: this.now(),
      letter,
      fate,
      type: messageNames.get(type) ?? String(type),
      to: hex(to),
      term,
      logTerm,
      index,
      entries: entries.slice(0, LETTER_ENTRIES_MAX).map((entry) => {
        const { operation, key } = describe(entry);
        return { term: entry.term, operation, key };
      }),
      entryCount: entries.length,
      commit,
      reject,
    });
  }

  link(event: LinkEvent, term: number): void {
    if ("message" in event) {
      if (this.wants("message")) this.pass(messageRecord(event, this.now()));
    } else if (event.kind === "active")
      this.happening("peer-active", term, `link with ${hex(event.peer)} is up`, event.peer);
    else this.happening("peer-inactive", term, `link with ${hex(event.peer)} is down: ${event.reason}`, event.peer);
  }

  entries(entries: readonly Entry[]): void {
    if (!this.watched) return;
    const room = Math.max(0, passingMax.entry - this.passing.entry);
    this.passing.entry += entries.length;
    if (entries.length > room || this.gap === "quiet") this.gap = "growing";
    for (const entry of entries.slice(0, room)) this.pass(entryRecord(entry, this.now()));
  }

  request(step: RequestRecord["step"], id: bigint, operation: string, key: string, error?: string): void {
    if (!this.watched) return;
    const at = this.now();
    const request = hex(id);
    this.pass(
      error === undefined
        ? { kind: "request", at, request, step, operation, key }
        : { kind: "request", at, request, step, operation, key, error },
    );
  }

  /** Sends what there is and ends. */
  stop(): void {
    if (this.state !== undefined) this.pushState();
    this.flush();
    this.stopped = true;
    this.flushTimer?.cancel();
    this.stateTimer?.cancel();
    this.gaugeTimer?.cancel();
  }

  private pushState(): void {
    if (this.state === undefined || this.stopped) return;
    this.stateDirty = false;
    this.stateSentAt = this.clock.monotonic();
    if (this.gap === "growing") this.gap = "quiet";
    else if (this.gap === "quiet" && this.watched) this.tellLatest();
    this.pass(this.state());
    this.pushStateIn(STATE_MAX_MS);
  }

  private tellLatest(): void {
    this.gap = "none";
    for (const entry of this.latest?.(LATEST_MAX) ?? []) this.pass(entryRecord(entry, 0));
  }

  private pushStateIn(ms: number): void {
    this.stateTimer?.cancel();
    this.stateTimer = this.clock.after(ms, () => this.pushState());
  }

  pass(record: ProbeRecord): void {
    if (this.stopped) return;
    this.records.push(record);
    if (this.flushTimer === undefined)
      this.flushIn(
        this.rush
          ? RUSH_MS - (this.now() % RUSH_MS)
          : Math.max(GATHER_MS, this.flushedAt + BATCH_MS - this.clock.monotonic()),
      );
  }

  private flushIn(ms: number): void {
    this.flushTimer = this.clock.after(ms, () => {
      this.flushTimer = undefined;
      this.flush();
    });
  }

  private flush(): void {
    if (this.channel === undefined || this.stopped || (this.records.length === 0 && this.dropped === 0)) return;
    if (this.channel.busy?.() === true && this.records.length < WAITING_MAX) {
      // the lab is slow: what is passing waits with the rest, within the budget
      if (this.flushTimer === undefined) this.flushIn(BATCH_MS);
      return;
    }
    const now = this.clock.monotonic();
    const entriesASecond = (this.passing.entry * 1000) / (now - this.flushedAt);
    this.rush = entriesASecond >= (this.rush ? RUSH_UNTIL : RUSH_FROM);
    this.flushedAt = now;
    const records = this.records;
    this.records = [];
    this.passing = { ...nothingPassed };
    this.requests = 0;
    this.channel.send({ type: "records", records, dropped: this.dropped });
    this.dropped = 0;
  }
}

function entryRecord(entry: Entry, at: number): EntryRecord {
  const { operation, key, request } = describe(entry);
  return {
    kind: "entry",
    at,
    index: entry.index,
    term: entry.term,
    operation,
    key,
    bytes: entry.data?.length ?? 0,
    request,
  };
}

function messageRecord(event: Extract<LinkEvent, { message: Message }>, at: number): MessageRecord {
  const { message } = event;
  const record: MessageRecord = {
    kind: "message",
    at,
    direction: event.kind,
    type: messageNames.get(message.type) ?? String(message.type),
    from: hex(message.from),
    to: hex(message.to),
    term: message.term,
    logTerm: message.logTerm,
    index: message.index,
    entries: message.entries.length,
    commit: message.commit,
    bytes: event.bytes,
    reject: message.reject,
  };
  return event.reason === undefined ? record : { ...record, reason: event.reason };
}

export interface Operation {
  readonly operation: string;
  readonly key: string;
  /** id in hex, "" where none */
  readonly request: string;
}

// eslint-disable-next-line no-control-regex -- these are what is looked for
const UNPRINTABLE = /[\u0000-\u001f\u007f]/g;

/** A key as it can be shown: printable, not endless. */
function showKey(key: Buffer): string {
  return key.toString("utf8", 0, 120).replace(UNPRINTABLE, "·");
}

function keyOf(op: RequestOp | undefined): string {
  const key = op?.requestPut?.key ?? op?.requestDeleteRange?.key ?? op?.requestRange?.key;
  return key === undefined ? "" : showKey(key);
}

/** Name and first key of what a request does. */
export function describeRequest(request: Partial<InternalRaftRequest>): {
  readonly operation: string;
  readonly key: string;
} {
  if (request.put !== undefined) return { operation: "put", key: showKey(request.put.key) };
  if (request.deleteRange !== undefined) return { operation: "delete", key: showKey(request.deleteRange.key) };
  if (request.txn !== undefined)
    return { operation: "txn", key: keyOf(request.txn.success[0] ?? request.txn.failure[0]) };
  if (request.range !== undefined) return { operation: "range", key: showKey(request.range.key) };
  if (request.compaction !== undefined) return { operation: "compact", key: "" };
  if (request.leaseGrant !== undefined) return { operation: "lease-grant", key: "" };
  if (request.leaseRevoke !== undefined) return { operation: "lease-revoke", key: "" };
  if (request.alarm !== undefined) return { operation: "alarm", key: "" };
  if (request.clusterMemberAttrSet !== undefined) return { operation: "attributes", key: "" };
  if (request.clusterVersionSet !== undefined) return { operation: "cluster-version", key: "" };
  const rest = Object.entries(request).find(
    ([name, value]) => name !== "header" && name !== "ID" && value !== undefined,
  );
  return { operation: rest?.[0].replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`) ?? "other", key: "" };
}

function isReadIndex(type: Message["type"]): boolean {
  return type === MessageType.MsgReadIndex || type === MessageType.MsgReadIndexResp;
}

function describe(entry: Entry): Operation {
  if (entry.type !== EntryType.EntryNormal) {
    if (entry.type === EntryType.EntryConfChange && entry.data !== undefined) {
      const change = ConfChange.decode(entry.data);
      const verbs = new Map<number, string>(
        Object.entries(ConfChangeType).map(([name, value]) => [value as number, name.replace("ConfChange", "")]),
      );
      return {
        operation: "conf-change",
        key: `${verbs.get(change.type) ?? ""} ${hex(change.nodeId)}`,
        request: hex(change.id),
      };
    }
    return { operation: "conf-change", key: "", request: "" };
  }
  if (entry.data === undefined || entry.data.length === 0) return { operation: "no-op", key: "", request: "" };
  try {
    const request = InternalRaftRequest.decode(entry.data);
    const id = request.header?.ID ?? request.ID;
    return { ...describeRequest(request), request: id === 0n ? "" : hex(id) };
  } catch (error) {
    if (error instanceof WireError) return describeV2(entry.data);
    throw error;
  }
}

/** A bare v2 request, as 3.4 and 3.5 write attributes and version. What is none either is no reason for a member to end. */
function describeV2(data: Buffer): Operation {
  try {
    return { operation: "v2", key: V2Request.decode(data).path, request: "" };
  } catch (error) {
    if (error instanceof WireError) return { operation: "unknown", key: "", request: "" };
    throw error;
  }
}
