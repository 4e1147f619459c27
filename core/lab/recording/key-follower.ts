/**
 * Watches all keys while a window is connected, reports which ones changed, and writes their versions to the key change
 * log. After a disconnect or a pause it resumes from its last revision. If the store was restored to an earlier state,
 * it reads the whole store again.
 */
import type { Client } from "../../etcd/client/index.ts";
import type { Clock } from "../../base/platform/clock.ts";
import * as pb from "../../base/proto/gen/etcdserverpb.ts";
import type { Event } from "../../base/proto/gen/mvccpb.ts";
import { idHex } from "../../base/proto/id-hex.ts";
import { type KeyChangeLog, RECORDED_VALUE_BYTES_MAX } from "../../contract/recording/key-change-log.ts";
import type { KeyVersion } from "../../contract/recording/keys.ts";
import { rangePages } from "../keys/range-pages.ts";
import { holdsSecret } from "./secrets.ts";

const EVENT_DELETE = 1;
const ZERO = Buffer.from([0]);
const AGAIN_MS = 500;
const AGAIN_MS_MAX = 30_000;
const CALL_MS = 5000;
/** When more revisions behind than this, reading the whole store is cheaper than catching up. */
const CATCH_UP_MAX = 20_000;
/** Revisions per second above which the watch pauses so as not to slow down writers, and below which it resumes. */
const RUSH = 4000;
const CALM = 2000;
/** Minimum interval in ms for measuring the write rate. */
const PACE_MS = 250;
/** Limit on the values of a full read. After that, only keys are read. */
const READ_BYTES_MAX = 32 * 1024 * 1024;
/** Pause between pages, so that reading a large store does not slow down its clients. */
const BREATH_MS = 2;

export interface KeyFollowerOptions {
  readonly client: () => Client;
  readonly clock: Clock;
  readonly book: KeyChangeLog;
  /** `keys` are base64; if any key may have changed, they are empty and `events` is absent */
  readonly onKeys: (revision: number, keys: readonly string[], events?: readonly Event[]) => void;
}

function stepOf(event: Event, at: number): KeyVersion {
  const kv = event.kv!;
  if (event.type === EVENT_DELETE)
    return { at, revision: kv.modRevision, createRevision: 0, version: 0, lease: "", valueBytes: 0, value: null };
  return { at, ...factsOf(kv), valueBytes: kv.value.length };
}

function factsOf({
  modRevision,
  createRevision,
  version,
  lease,
  value,
}: NonNullable<Event["kv"]>): Omit<KeyVersion, "at" | "valueBytes"> {
  return {
    revision: modRevision,
    createRevision,
    version,
    lease: lease === 0n ? "" : idHex(lease),
    // a copy, because a slice would keep a large network buffer alive
    value: value.length <= RECORDED_VALUE_BYTES_MAX && !holdsSecret(value) ? value.toString("base64") : null,
  };
}

export class KeyFollower {
  private stop: AbortController | undefined;
  /** the revision to resume from; 0 if the store must be read in full */
  private next = 0;
  private clusterId = 0n;
  /** the change log has the store's full contents from the start of the watch */
  private whole = false;
  private readings = 0;
  /** the revision and time of the last rate measurement */
  private passed = { revision: 0, at: 0 };

  constructor(private readonly options: KeyFollowerOptions) {}

  get follows(): boolean {
    return this.stop !== undefined;
  }

  begin(): void {
    if (this.stop !== undefined) return;
    this.stop = new AbortController();
    void this.follow(this.stop.signal);
  }

  end(): void {
    if (this.stop === undefined) return;
    this.stop.abort();
    this.stop = undefined;
    this.interrupt();
  }

  /** Starts over after a change of user, who may see different keys. */
  restart(): void {
    if (this.stop === undefined) return;
    this.end();
    this.next = 0;
    this.begin();
  }

  /** A read of the whole store that is still running is abandoned, and begins again with the next watch. */
  private interrupt(): void {
    this.options.book.pause(this.options.clock.now());
    if (this.whole) return;
    this.readings++;
    this.next = 0;
  }

  private async follow(signal: AbortSignal): Promise<void> {
    // a newly connected window must reload the keys that it shows
    let reported = false;
    while (!signal.aborted) {
      try {
        // always read first, so that the watch goes to a member that is serving
        if (this.isOther(await this.head())) this.next = 0;
        const from = this.next;
        let rush = false;
        for await (const response of this.watch(signal)) {
          if (signal.aborted) return;
          if (response.canceled) {
            // compacted: the missed changes are unknown, so any key may have changed
            this.next = 0;
            reported = false;
            break;
          }
          const revision = response.header?.revision ?? 0;
          if (response.created) {
            this.clusterId = response.header?.clusterId ?? 0n;
            this.passed = { revision, at: this.options.clock.monotonic() };
            // changes before this watch are unknown; from here on none is missed, even across a reconnect
            if (from === 0) this.next = revision + 1;
            if (from === 0 || !reported) this.options.onKeys(revision, []);
            reported = true;
            if (from === 0) void this.readAll(revision);
          }
          this.take(revision, response.events);
          if (response.events.length > 0) this.next = Math.max(this.next, response.events.at(-1)!.kv!.modRevision + 1);
          if (this.whole && this.next > revision) this.options.book.follow(this.options.clock.now());
          rush = this.paceTo(revision) > RUSH;
          if (rush) break;
        }
        if (rush) await this.sitOut(signal);
      } catch {
        // no member is serving: retry, and then make the UI reload what it could not read in the meantime
        reported = false;
      }
      if (!signal.aborted) await this.pause(AGAIN_MS);
    }
  }

  /** @returns revisions per second since the last measurement; 0 if that was too recent */
  private paceTo(revision: number): number {
    const now = this.options.clock.monotonic();
    const ms = now - this.passed.at;
    if (ms < PACE_MS) return 0;
    const pace = ((revision - this.passed.revision) * 1000) / ms;
    this.passed = { revision, at: now };
    return pace;
  }

  /**
   * Waits until the write rate drops, reporting only that keys have changed. Afterwards the watch catches up, or the
   * store is read again if too much was missed.
   */
  private async sitOut(signal: AbortSignal): Promise<void> {
    this.interrupt();
    let pace = RUSH;
    while (pace > CALM && !signal.aborted) {
      await this.pause(AGAIN_MS);
      pace = this.paceTo((await this.head())?.revision ?? 0);
      this.options.onKeys(this.passed.revision, []);
    }
  }

  private async *watch(signal: AbortSignal): AsyncGenerator<pb.WatchResponse> {
    const stream = this.options.client().watch({ signal });
    try {
      await stream.write(
        pb.WatchRequest.create({
          createRequest: pb.WatchCreateRequest.create({ key: ZERO, rangeEnd: ZERO, startRevision: this.next }),
        }),
      );
      yield* stream.responses;
    } finally {
      stream.cancel();
    }
  }

  private take(revision: number, events: readonly Event[]): void {
    if (events.length === 0) return;
    const now = this.options.clock.now();
    for (const event of events)
      if (event.kv !== undefined) this.options.book.write(event.kv.key.toString("latin1"), stepOf(event, now));
    this.options.onKeys(
      revision,
      events.flatMap((event) => (event.kv === undefined ? [] : [event.kv.key.toString("base64")])),
      events,
    );
  }

  /**
   * Whether a full read is needed: the store was restored (another cluster ID or a lower revision), or is too far
   * ahead.
   */
  private isOther(header: pb.ResponseHeader | undefined): boolean {
    if (header === undefined) return false;
    return (
      header.clusterId !== this.clusterId ||
      header.revision + 1 < this.next ||
      header.revision - this.next > CATCH_UP_MAX
    );
  }

  private async head(): Promise<pb.ResponseHeader | undefined> {
    return (
      await this.options
        .client()
        .range(pb.RangeRequest.create({ key: ZERO, limit: 1, countOnly: true }), { timeoutMs: CALL_MS })
    ).header;
  }

  /** Reads the whole store at the revision where the watch started, or at the current revision on a retry. */
  private async readAll(revision: number): Promise<void> {
    const { book, clock } = this.options;
    const mine = ++this.readings;
    const isAbandoned = (): boolean => mine !== this.readings;
    this.whole = false;
    for (let wait = AGAIN_MS; ; wait = Math.min(AGAIN_MS_MAX, wait * 2)) {
      const at = clock.now();
      try {
        const rows = await this.rowsAt(wait === AGAIN_MS ? revision : 0, at, isAbandoned);
        if (isAbandoned()) return;
        book.settle(rows, at);
        book.follow(at);
        this.whole = true;
        return;
      } catch {
        // unavailable, compacted or permission denied: until a read succeeds, keys are reported as not recorded
        await this.pause(wait);
        if (isAbandoned()) return;
      }
    }
  }

  private async rowsAt(revision: number, at: number, isAbandoned: () => boolean): Promise<Map<string, KeyVersion>> {
    const rows = new Map<string, KeyVersion>();
    for await (const { answer, keysOnly } of rangePages(this.options.client(), {
      start: ZERO,
      end: ZERO,
      revision,
      bytesMax: READ_BYTES_MAX,
    })) {
      for (const kv of answer.kvs)
        rows.set(kv.key.toString("latin1"), {
          at,
          ...factsOf(kv),
          ...(keysOnly ? { valueBytes: -1, value: null } : { valueBytes: kv.value.length }),
        });
      await this.pause(BREATH_MS);
      if (isAbandoned()) break;
    }
    return rows;
  }

  private pause(ms: number): Promise<void> {
    return new Promise((resolve) => this.options.clock.after(ms, resolve));
  }
}
