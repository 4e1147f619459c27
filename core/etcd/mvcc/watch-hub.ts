/**
 * Delivers events to watchers (etcd server/storage/mvcc/watchable_store.go). Synced watchers are notified as each
 * transaction finishes. Unsynced watchers, which started at a past revision or have a slow reader, catch up from the
 * backend in batches until they are synced. A notice always contains complete revisions.
 */
import type { Clock, Timer } from "../../base/platform/clock.ts";
import type { StoreMeters } from "../../base/platform/meters.ts";
import { Event_EventType, KeyValue, type Event } from "../../base/proto/gen/mvccpb.ts";
import type { KeyValuePair } from "../backend/backend.ts";
import type { WatchClient, WatcherState, WatchRequestOptions } from "./api.ts";
import { keyString } from "./key-range.ts";
import { isTombstone, mainOf, subOf } from "./revision.ts";
import { HubStream } from "./watch-stream.ts";
import { Watcher } from "./watcher.ts";
import { WatcherGroup } from "./watcher-group.ts";

/** The part of the store that the hub reads. */
export interface History {
  revision(): number;
  compactRevision(): number;
  /** Records with `from` <= main < `to`, in order. Stops at `limit` records (0: no limit) or on reaching `bytesMax`. */
  records(from: number, sub: number, to: number, limit: number, bytesMax?: number): KeyValuePair[];
}

const CATCH_UP_WATCHERS_MAX = 512;
const CATCH_UP_RECORDS_MAX = 1000;
const CATCH_UP_BYTES_MAX = 1024 * 1024;
const RECORDS_PER_READ = 100;
/** the member itself */
const internalClient: WatchClient = { address: "", program: "" };

export class WatchHub {
  private readonly synced = new WatcherGroup();
  private readonly lagging = new WatcherGroup();
  private readonly streams = new Set<HubStream>();
  private timer: Timer | undefined = undefined;
  private closed = false;
  private streamsMade = 0;
  /** the partial read of a revision that is larger than one batch */
  private begun:
    | { readonly from: number; readonly main: number; readonly sub: number; readonly events: Event[] }
    | undefined = undefined;

  constructor(
    private readonly history: History,
    private readonly clock: Clock,
    readonly meters: StoreMeters,
  ) {}

  get watcherCount(): number {
    return this.synced.size + this.lagging.size;
  }

  get streamCount(): number {
    return this.streams.size;
  }

  /** The number of unsynced watchers, for metrics. */
  get laggingCount(): number {
    return this.lagging.size;
  }

  revision(): number {
    return this.history.revision();
  }

  /** Up to `most` watchers: unsynced ones, then synced ones, each in the order in which they joined the group. */
  watchers(most: number): WatcherState[] {
    const states: WatcherState[] = [];
    for (const group of [this.lagging, this.synced]) {
      for (const watcher of group) {
        if (states.length >= most) return states;
        states.push(watcher.state(group === this.synced));
      }
    }
    return states;
  }

  stream(client: WatchClient = internalClient): HubStream {
    const stream = new HubStream(this, ++this.streamsMade, client);
    this.streams.add(stream);
    return stream;
  }

  join(stream: HubStream, id: number, options: WatchRequestOptions): Watcher {
    const current = this.history.revision();
    const { startRevision } = options;
    const fromNow = startRevision === 0 || startRevision > current;
    const watcher = new Watcher(
      stream,
      id,
      options,
      startRevision === 0 ? current + 1 : startRevision,
      this.clock.now(),
    );
    if (fromNow) this.synced.add(watcher);
    else {
      this.lagging.add(watcher);
      this.catchUpSoon();
    }
    return watcher;
  }

  leave(watcher: Watcher): void {
    if (!this.synced.remove(watcher)) this.lagging.remove(watcher);
  }

  forget(stream: HubStream): void {
    this.streams.delete(stream);
  }

  /** Whether the watcher is synced and the store has reached its start revision. */
  isCurrent(watcher: Watcher): boolean {
    return this.synced.has(watcher) && this.history.revision() >= watcher.startRevision;
  }

  /** Whether there are synced watchers, which need events as they occur. */
  get isListening(): boolean {
    return this.synced.size > 0;
  }

  /** Delivers the events of one finished transaction. */
  notify(revision: number, events: readonly Event[]): void {
    const touched: Watcher[] = [];
    if (events.length === 1) {
      // The common case: all watchers share the same list, so it is encoded only once.
      const event = events[0]!;
      this.synced.watching(keyString(event.kv!.key), (watcher) => {
        if (watcher.minRevision <= revision && watcher.wants(event)) touched.push(watcher);
      });
      for (const watcher of touched) this.deliver(watcher, events, revision);
      return;
    }
    for (const event of events) {
      this.synced.watching(keyString(event.kv!.key), (watcher) => {
        if (watcher.minRevision <= revision && watcher.wants(event) && watcher.gather(event)) touched.push(watcher);
      });
    }
    for (const watcher of touched) this.deliver(watcher, watcher.takeGathered(), revision);
  }

  private deliver(watcher: Watcher, events: readonly Event[], revision: number): void {
    if (this.offer(watcher, events, revision)) watcher.minRevision = revision + 1;
    else {
      watcher.minRevision = revision;
      this.synced.remove(watcher);
      this.lagging.add(watcher);
    }
  }

  /**
   * Called after a snapshot replaced the store. All watchers become unsynced and read the revisions that they missed.
   * @param seen the last revision that synced watchers were notified of
   */
  restart(seen: number): void {
    for (const watcher of [...this.synced]) {
      this.synced.remove(watcher);
      watcher.minRevision = Math.max(watcher.minRevision, seen + 1);
      this.lagging.add(watcher);
    }
    this.catchUpSoon();
  }

  /** Schedules a catch-up for the unsynced watchers whose queues have space. */
  catchUpSoon(): void {
    if (this.lagging.size === 0 || this.timer !== undefined || this.closed) return;
    this.timer = this.clock.after(0, () => {
      this.timer = undefined;
      if (this.catchUp()) this.catchUpSoon();
    });
  }

  close(): void {
    this.closed = true;
    this.timer?.cancel();
    for (const stream of [...this.streams]) stream.close();
  }

  /** @returns whether more work can be done immediately */
  private catchUp(): boolean {
    this.endCompacted();
    const current = this.history.revision();
    const batch = this.select();
    if (batch.size === 0) {
      this.begun = undefined;
      return false;
    }
    let from = current + 1;
    for (const watcher of batch) from = Math.min(from, watcher.minRevision);
    const { events, upTo } = this.read(from, current);
    for (const watcher of this.gather(batch, events)) {
      if (!this.offer(watcher, watcher.takeGathered(), current)) batch.delete(watcher);
    }
    for (const watcher of batch) {
      watcher.minRevision = Math.max(watcher.minRevision, upTo + 1);
      if (watcher.minRevision <= current) continue;
      this.lagging.remove(watcher);
      this.synced.add(watcher);
    }
    return true;
  }

  /**
   * Sends a compaction notice, without a revision, to watchers whose next revision was compacted. They get no more
   * events, but their IDs stay in use until they are canceled, as in etcd.
   */
  private endCompacted(): void {
    const compacted = this.history.compactRevision();
    for (const watcher of [...this.lagging]) {
      if (watcher.minRevision >= compacted) continue;
      this.lagging.remove(watcher);
      // This happens at most once per watcher, so the queue stays bounded without a capacity check.
      watcher.stream.push({ watchId: watcher.id, events: [], revision: 0, compactRevision: compacted }, 0);
    }
  }

  private select(): Set<Watcher> {
    const batch = new Set<Watcher>();
    for (const watcher of this.lagging) {
      if (watcher.stream.hasCapacity) batch.add(watcher);
      if (batch.size >= CATCH_UP_WATCHERS_MAX) break;
    }
    return batch;
  }

  /**
   * Reads complete revisions starting at `from`. `upTo` is the last complete one, or `from - 1` if the first needs more
   * than one turn.
   */
  private read(from: number, current: number): { events: Event[]; upTo: number } {
    const begun = this.begun?.from === from ? this.begun : undefined;
    this.begun = undefined;
    const events = begun?.events ?? [];
    let [main, sub] = [begun?.main ?? from, begun?.sub ?? 0];
    for (let records = 0, bytes = 0; records < CATCH_UP_RECORDS_MAX && bytes < CATCH_UP_BYTES_MAX;) {
      const more = this.history.records(main, sub, current + 1, RECORDS_PER_READ, CATCH_UP_BYTES_MAX);
      for (const { key, value } of more) {
        events.push(eventOf(key, value, mainOf(key)));
        records++;
        bytes += value.length;
      }
      if (more.length < RECORDS_PER_READ && bytes < CATCH_UP_BYTES_MAX) return { events, upTo: current };
      const { key } = more[more.length - 1]!;
      main = mainOf(key);
      sub = subOf(key) + 1;
    }
    // The last revision may be incomplete. Leave it for the next batch, or save the partial read if it is the only one.
    if (events[0]!.kv!.modRevision === main) {
      this.begun = { from, main, sub, events };
      return { events: [], upTo: from - 1 };
    }
    while (events[events.length - 1]!.kv!.modRevision === main) events.pop();
    return { events, upTo: main - 1 };
  }

  /** Assigns events to the watchers of the batch. @returns the watchers that got any */
  private gather(batch: ReadonlySet<Watcher>, events: readonly Event[]): Watcher[] {
    const touched: Watcher[] = [];
    for (const event of events) {
      const { key, modRevision } = event.kv!;
      this.lagging.watching(keyString(key), (watcher) => {
        if (!batch.has(watcher) || watcher.minRevision > modRevision) return;
        if (watcher.wants(event) && watcher.gather(event)) touched.push(watcher);
      });
    }
    return touched;
  }

  private offer(watcher: Watcher, events: readonly Event[], revision: number): boolean {
    const { stream } = watcher;
    if (!stream.hasCapacity) return false;
    let bytes = 0;
    for (const { kv } of events) bytes += kv!.key.length + kv!.value.length;
    stream.push({ watchId: watcher.id, events, revision, compactRevision: 0 }, bytes);
    watcher.eventsSent += events.length;
    return true;
  }
}

function eventOf(key: Buffer, value: Buffer, revision: number): Event {
  const kv = KeyValue.decode(value);
  if (!isTombstone(key)) return { type: Event_EventType.PUT, kv, prevKv: undefined };
  kv.modRevision = revision;
  return { type: Event_EventType.DELETE, kv, prevKv: undefined };
}
