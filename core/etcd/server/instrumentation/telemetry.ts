/**
 * Sends the member's telemetry to its lab. Records are collected for about one screen frame and sent as a batch. Detail
 * records (entries, messages, fsyncs, requests) are sent only while the UI is watching, and only within a budget;
 * beyond it they are counted but not created. Without a lab, calls return immediately.
 */
import {
  ConfChange,
  ConfChangeType,
  type Entry,
  EntryType,
  type Message,
  MessageType,
} from "../../../base/proto/gen/raftpb.ts";
import { InternalRaftRequest } from "../../../base/proto/gen/internalpb.ts";
import type { RequestOp } from "../../../base/proto/gen/etcdserverpb.ts";
import { Request as V2Request } from "../../../base/proto/gen/v2pb.ts";
import { WireError } from "../../../base/proto/wire.ts";
import type { Clock, Timer } from "../../../base/platform/clock.ts";
import type { LinkEvent } from "../../peer/link-events.ts";
import type { LabChannel } from "../../../base/probe/channel.ts";
import type {
  EntryRecord,
  TimelineEventRecord,
  HeldMessageFate,
  MessageRecord,
  MetersRecord,
  ProbeRecord,
  RequestRecord,
  StateRecord,
  WatchingRecord,
} from "../../../base/probe/records.ts";
import { idHex } from "../../../base/proto/id-hex.ts";

/** interval between batches, ms: about one frame */
const BATCH_MS = 16;
/**
 * The interval under high load, when single entries are too fast to follow and every record costs write throughput. All
 * members then align their batches to the wall clock, so that both ends of a link report the same messages.
 */
const HIGH_LOAD_BATCH_MS = 200;
/** entries per second at which high load begins, and below which it is over */
const HIGH_LOAD_FROM = 4000;
const HIGH_LOAD_UNTIL = 2000;
/** after an idle period, how long the first record waits for related ones, ms */
const GATHER_MS = 2;
/**
 * Detail records per batch, by kind, so that no kind crowds out another. Covers every entry up to 2,000 puts a second.
 */
const detailMax = { entry: 32, message: 16, fsync: 6, commit: 6, applied: 6 };
/** requests traced per batch: all steps of a few requests are more useful than some steps of all */
const REQUESTS_MAX = 4;
/** records buffered while the lab is slow to read */
const WAITING_MAX = 384;
/** Minimum and maximum interval between state records. Commit and applied records report the progress in between. */
const STATE_MIN_MS = 200;
const STATE_MAX_MS = 1000;
/** interval of meter records, and of watcher and lease records while they are requested */
const GAUGES_MS = 1000;
/** log entries sent when the UI starts watching */
const LATEST_MAX = 256;
/** entries described per held message */
const HELD_ENTRIES_MAX = 4;

const messageNames = new Map<number, string>(
  Object.entries(MessageType).map(([name, value]) => [value as number, name]),
);

const noDetails = { entry: 0, message: 0, fsync: 0, commit: 0, applied: 0 };

export class Telemetry {
  private watched = false;
  private records: ProbeRecord[] = [];
  private details: Record<keyof typeof detailMax, number> = { ...noDetails };
  private requests = 0;
  private dropped = 0;
  private flushTimer: Timer | undefined;
  private flushedAt = -Infinity;
  private highLoad = false;
  private stateTimer: Timer | undefined;
  private state: (() => StateRecord) | undefined;
  private latest: ((count: number) => readonly Entry[]) | undefined;
  /**
   * set when entries were skipped for the budget; the log's tail is sent again after a state interval without new
   * entries
   */
  private gap: "none" | "growing" | "quiet" = "none";
  private stateSentAt = -Infinity;
  private stateDirty = false;
  private stopped = false;
  private gaugeTimer: Timer | undefined;
  private reportsWatchers = false;
  private gauges: (() => WatchingRecord) | undefined;

  constructor(
    private readonly channel: LabChannel | undefined,
    private readonly clock: Clock,
  ) {}

  /** Wall-clock milliseconds with fractions. */
  now(): number {
    return this.clock.now();
  }

  /** Whether detail records are wanted at all. Lets callers skip costly preparation. */
  get watching(): boolean {
    return this.watched;
  }

  get attached(): boolean {
    return this.channel !== undefined;
  }

  watch(level: "off" | "on"): void {
    const before = this.watched;
    this.watched = this.channel !== undefined && level === "on";
    if (this.watched && !before) this.sendLatest();
    this.touch();
  }

  /**
   * Starts sending state records.
   * @param latest returns up to `count` of the last log entries, which are sent when the UI starts watching
   */
  start(state: () => StateRecord, latest: (count: number) => readonly Entry[]): void {
    if (this.channel === undefined) return;
    this.state = state;
    this.latest = latest;
    // the lab may have started watching before the log was available
    if (this.watched) this.sendLatest();
    this.pushState();
  }

  /** Starts sending a meters record once a second, and a `watching` record too while it is requested. */
  startGauges(meters: () => MetersRecord, watching: () => WatchingRecord): void {
    if (this.channel === undefined) return;
    this.gauges = watching;
    const beat = (): void => {
      this.gaugeTimer = this.clock.after(GAUGES_MS, () => {
        if (this.stopped) return;
        this.pass(meters());
        if (this.reportsWatchers) this.pass(watching());
        beat();
      });
    };
    beat();
  }

  /** Turns the reporting of watchers and leases on or off. */
  reportWatchers(on: boolean): void {
    this.reportsWatchers = on;
    if (on && this.gauges !== undefined) this.pass(this.gauges());
  }

  /** The leader or this member's role changed: sends the state without rate limiting. */
  roleChanged(): void {
    if (this.channel !== undefined) this.pushState();
  }

  /** Marks the state as changed. */
  touch(): void {
    if (this.channel === undefined || this.stateDirty) return;
    const age = this.clock.monotonic() - this.stateSentAt;
    if (age >= STATE_MIN_MS) this.pushState();
    else {
      this.stateDirty = true;
      this.pushStateIn(STATE_MIN_MS - age);
    }
  }

  /** Emits a timeline event. @param peer the other member involved */
  timelineEvent(what: TimelineEventRecord["what"], term: number, text: string, peer: bigint = 0n): void {
    if (this.channel === undefined) return;
    this.pass({ kind: "happening", at: this.now(), what, term, text, ...(peer === 0n ? {} : { peer: idHex(peer) }) });
  }

  /**
   * Whether one more detail record of this kind fits the budget. If so, the caller creates it and calls `pass`.
   * Messages that do not fit are counted as dropped.
   */
  wants(kind: keyof typeof detailMax): boolean {
    if (!this.watched) return false;
    if (this.details[kind]++ < detailMax[kind]) return true;
    if (kind === "message") this.dropped++;
    return false;
  }

  /** Whether one more request may be traced. If so, the caller must report all its steps. */
  wantsRequest(): boolean {
    if (!this.watched || this.requests >= REQUESTS_MAX) return false;
    this.requests++;
    return true;
  }

  heldMessage(letter: number, fate: HeldMessageFate, message: Message): void {
    const { type, to, term, logTerm, index, commit, reject } = message;
    // the entry of a ReadIndex message holds the request ID and is not a log entry
    const entries = isReadIndex(type) ? [] : message.entries;
    this.pass({
      kind: "letter",
      at: this.now(),
      letter,
      fate,
      type: messageNames.get(type) ?? String(type),
      to: idHex(to),
      term,
      logTerm,
      index,
      entries: entries.slice(0, HELD_ENTRIES_MAX).map((entry) => {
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
      this.timelineEvent("peer-active", term, `link with ${idHex(event.peer)} is up`, event.peer);
    else
      this.timelineEvent("peer-inactive", term, `link with ${idHex(event.peer)} is down: ${event.reason}`, event.peer);
  }

  entries(entries: readonly Entry[]): void {
    if (!this.watched) return;
    const capacity = Math.max(0, detailMax.entry - this.details.entry);
    this.details.entry += entries.length;
    if (entries.length > capacity || this.gap === "quiet") this.gap = "growing";
    for (const entry of entries.slice(0, capacity)) this.pass(entryRecord(entry, this.now()));
  }

  request(step: RequestRecord["step"], id: bigint, operation: string, key: string, error?: string): void {
    if (!this.watched) return;
    const at = this.now();
    const request = idHex(id);
    this.pass(
      error === undefined
        ? { kind: "request", at, request, step, operation, key }
        : { kind: "request", at, request, step, operation, key, error },
    );
  }

  /** Sends the remaining records and stops. */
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
    else if (this.gap === "quiet" && this.watched) this.sendLatest();
    this.pass(this.state());
    this.pushStateIn(STATE_MAX_MS);
  }

  private sendLatest(): void {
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
        this.highLoad
          ? HIGH_LOAD_BATCH_MS - (this.now() % HIGH_LOAD_BATCH_MS)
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
      // the lab is slow to read: keep buffering, within the same budget
      if (this.flushTimer === undefined) this.flushIn(BATCH_MS);
      return;
    }
    const now = this.clock.monotonic();
    const entriesASecond = (this.details.entry * 1000) / (now - this.flushedAt);
    this.highLoad = entriesASecond >= (this.highLoad ? HIGH_LOAD_UNTIL : HIGH_LOAD_FROM);
    this.flushedAt = now;
    const records = this.records;
    this.records = [];
    this.details = { ...noDetails };
    this.requests = 0;
    this.channel.send({ type: "records", records, dropped: this.dropped });
    this.dropped = 0;
  }
}

export function entryRecord(entry: Entry, at: number): EntryRecord {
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
    from: idHex(message.from),
    to: idHex(message.to),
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
  /** ID in hex; "" if there is none */
  readonly request: string;
}

// eslint-disable-next-line no-control-regex -- these are what is looked for
const UNPRINTABLE = /[\u0000-\u001f\u007f]/g;

/** A key for display: truncated, with control characters replaced. */
function showKey(key: Buffer): string {
  return key.toString("utf8", 0, 120).replace(UNPRINTABLE, "·");
}

function keyOf(op: RequestOp | undefined): string {
  const key = op?.requestPut?.key ?? op?.requestDeleteRange?.key ?? op?.requestRange?.key;
  return key === undefined ? "" : showKey(key);
}

/** The operation name and first key of a request. */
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
        key: `${verbs.get(change.type) ?? ""} ${idHex(change.nodeId)}`,
        request: idHex(change.id),
      };
    }
    return { operation: "conf-change", key: "", request: "" };
  }
  if (entry.data === undefined || entry.data.length === 0) return { operation: "no-op", key: "", request: "" };
  try {
    const request = InternalRaftRequest.decode(entry.data);
    const id = request.header?.ID ?? request.ID;
    return { ...describeRequest(request), request: id === 0n ? "" : idHex(id) };
  } catch (error) {
    if (error instanceof WireError) return describeV2(entry.data);
    throw error;
  }
}

/**
 * Describes a bare v2 request, as 3.4 and 3.5 write attributes and versions. Undecodable data must not crash the
 * member.
 */
function describeV2(data: Buffer): Operation {
  try {
    return { operation: "v2", key: V2Request.decode(data).path, request: "" };
  } catch (error) {
    if (error instanceof WireError) return { operation: "unknown", key: "", request: "" };
    throw error;
  }
}
