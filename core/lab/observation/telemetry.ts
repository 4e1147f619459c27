/** Merges the members' telemetry into the lab's changes. Only reported data appears; nothing is inferred. */
import type { Clock } from "../../base/platform/clock.ts";
import type { MemberMessage } from "../../base/probe/channel.ts";
import type {
  AppliedRecord,
  CommitRecord,
  EntryRecord,
  FsyncRecord,
  MessageRecord,
  MetersRecord,
  ProbeRecord,
  StateRecord,
  WatchingRecord,
} from "../../base/probe/records.ts";
import type { ChangeFeed } from "./change-feed.ts";
import type { LogEntryView } from "../../contract/raft/state.ts";
import type { RaftView } from "../../contract/members/state.ts";
import type { StepMode } from "../faults/step-mode.ts";
import { MessagePairs } from "./message-pairs.ts";
import { isTraceRecord, type RaftRequestTraces } from "./request-traces.ts";
import type { Timeline } from "./timeline.ts";

export interface TelemetryEvents {
  /** the member on `host` has reported its IDs */
  onHello(host: string, id: string, clusterId: string): void;
  onRaft(host: string, raft: RaftView): void;
  /** progress between two full state reports */
  onProgress(host: string, numbers: Partial<Pick<RaftView, "commit" | "applied" | "revision">>): void;
  onMeters(host: string, record: MetersRecord): void;
  onWatching(host: string, record: WatchingRecord): void;
}

export class Telemetry {
  private readonly pairs = new MessagePairs();
  /** member IDs by host */
  private readonly ids = new Map<string, string>();
  /** the cluster's ID and the member's, by host */
  private readonly identities = new Map<string, string>();

  constructor(
    private readonly feed: ChangeFeed,
    private readonly timeline: Timeline,
    private readonly ways: RaftRequestTraces,
    private readonly mail: Pick<StepMode, "accept">,
    private readonly clock: Clock,
    private readonly events: TelemetryEvents,
  ) {}

  accept(host: string, message: MemberMessage): void {
    if (message.type === "hello") {
      // A restored or replaced member has another log, which uses the same indexes again.
      const identity = `${message.clusterId} ${message.id}`;
      if ((this.identities.get(host) ?? identity) !== identity) this.feed.truncated(host, 1);
      this.identities.set(host, identity);
      this.ids.set(host, message.id);
      this.events.onHello(host, message.id, message.clusterId);
      return;
    }
    if (message.dropped > 0) this.feed.messagesMissed(message.dropped);
    const now = this.clock.now();
    const entries: LogEntryView[] = [];
    let state: StateRecord | undefined;
    let progress: Parameters<TelemetryEvents["onProgress"]>[1] | undefined;
    for (const record of message.records) {
      if (isTraceRecord(record)) this.ways.accept(host, this.ids.get(host) ?? "", record);
      if (record.kind === "entry") entries.push(entryView(record));
      else {
        if (record.kind === "truncation") this.append(host, entries);
        if (record.kind === "state") [state, progress] = [record, undefined];
        else if (record.kind === "commit") progress = { ...progress, commit: record.index };
        else if (record.kind === "applied")
          progress = { ...progress, applied: record.index, revision: record.revision };
        else this.acceptOne(host, record, now);
      }
    }
    this.append(host, entries);
    // only the last state in a batch is current
    if (state !== undefined) this.acceptState(host, state);
    if (progress !== undefined) this.events.onProgress(host, progress);
  }

  private acceptOne(
    host: string,
    record: Exclude<ProbeRecord, EntryRecord | StateRecord | CommitRecord | AppliedRecord>,
    now: number,
  ): void {
    switch (record.kind) {
      case "message":
        this.acceptMessage(record, now);
        return;
      case "truncation":
        this.feed.truncated(host, record.fromIndex);
        return;
      case "fsync":
        this.acceptFsync(host, record);
        return;
      case "letter":
        this.mail.accept(host, record);
        return;
      case "meters":
        this.events.onMeters(host, record);
        return;
      case "watching":
        this.events.onWatching(host, record);
        return;
      case "happening":
        this.timeline.happened(host, record);
        // enabling or disabling auth changes which keys can be read
        if (record.what === "auth-turned") this.feed.keysChanged(0, []);
        return;
      case "request":
        // already added to the request traces
        return;
    }
  }

  private append(host: string, entries: LogEntryView[]): void {
    if (entries.length > 0) this.feed.appended(host, entries.splice(0));
  }

  private acceptMessage(record: MessageRecord, now: number): void {
    const mark = this.pairs.accept(record, now);
    if (mark !== undefined) this.feed.message(mark);
  }

  private acceptFsync(host: string, record: FsyncRecord): void {
    this.feed.durable(host, record.index);
  }

  private acceptState(host: string, record: StateRecord): void {
    this.events.onRaft(host, raftView(record));
    this.feed.durable(host, record.durableIndex);
    this.feed.compacted(host, record.firstIndex);
  }
}

function raftView({ kind: _kind, durableIndex: _durableIndex, at, ...view }: StateRecord): RaftView {
  return { ...view, observedAt: at };
}

function entryView(record: EntryRecord): LogEntryView {
  const { index, term, operation, key, bytes, at } = record;
  return { index, term, operation, key, bytes, at };
}
