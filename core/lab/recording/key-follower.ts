/**
 * Follows all keys while a window is there: tells it which changed, and writes the book of what they were. Over lost connections and
 * pauses it goes on where it was, for the store keeps what was missed; a store that was restored to an earlier time is read anew.
 */
import type { Client } from "../../etcd/client/index.ts";
import type { Clock } from "../../base/platform/clock.ts";
import * as pb from "../../base/proto/gen/etcdserverpb.ts";
import type { Event } from "../../base/proto/gen/mvccpb.ts";
import { type KeyBook, type KeyStep, KEPT_VALUE_BYTES } from "../../contract/key-book.ts";
import { rangePages } from "../keys/range-pages.ts";
import { holdsSecret } from "./secrets.ts";

const EVENT_DELETE = 1;
const ZERO = Buffer.from([0]);
const AGAIN_MS = 500;
const AGAIN_MS_MAX = 30_000;
const CALL_MS = 5000;
/** Further behind, reading the store costs less than hearing all that happened. */
const CATCH_UP_MAX = 20_000;
/** Revisions a second from which hearing of each would be taken from those who write them, and below which it goes on. */
const RUSH = 4000;
const CALM = 2000;
/** The pace is taken over at least this long, ms. */
const PACE_MS = 250;
/** Of values, when the store is read whole; then keys alone. */
const READ_BYTES_MAX = 32 * 1024 * 1024;
/** Between two pages, so that reading a large store is no burden to those who work with it. */
const BREATH_MS = 2;

export interface KeyFollowerOptions {
  readonly client: () => Client;
  readonly clock: Clock;
  readonly book: KeyBook;
  /** base64; none: any may have changed */
  readonly onKeys: (revision: number, keys: readonly string[]) => void;
}

function stepOf(event: Event, at: number): KeyStep {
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
}: NonNullable<Event["kv"]>): Omit<KeyStep, "at" | "valueBytes"> {
  return {
    revision: modRevision,
    createRevision,
    version,
    lease: lease === 0n ? "" : BigInt.asUintN(64, lease).toString(16),
    // a copy: what is read from the network lies in large blocks
    value: value.length <= KEPT_VALUE_BYTES && !holdsSecret(value) ? value.toString("base64") : null,
  };
}

export class KeyFollower {
  private stop: AbortController | undefined;
  /** the revision to go on with; 0: the store is to be read */
  private next = 0;
  private clusterId = 0n;
  /** the book has what the store held when following began */
  private whole = false;
  private readings = 0;
  /** where the store was when its pace was taken last */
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
    this.options.book.pause(this.options.clock.now());
  }

  /** Somebody else reads from now on, who may see other keys. */
  restart(): void {
    if (this.stop === undefined) return;
    this.end();
    this.next = 0;
    this.begin();
  }

  private async follow(signal: AbortSignal): Promise<void> {
    // a window that comes is to ask for what it shows
    let told = false;
    while (!signal.aborted) {
      try {
        // asked first in any case: the watch then goes to a member that serves
        if (this.isOther(await this.head())) this.next = 0;
        const from = this.next;
        let rush = false;
        for await (const response of this.watch(signal)) {
          if (response.canceled) {
            // compacted away: what was missed is unknown, so everything may have changed
            this.next = 0;
            told = false;
            break;
          }
          const revision = response.header?.revision ?? 0;
          if (response.created) {
            this.clusterId = response.header?.clusterId ?? 0n;
            this.passed = { revision, at: this.options.clock.monotonic() };
            // what changed before this watch stood is unknown; from here on nothing is missed, also over a lost connection
            if (from === 0) this.next = revision + 1;
            if (from === 0 || !told) this.options.onKeys(revision, []);
            told = true;
            if (from === 0) void this.readAll(revision, signal);
          }
          this.take(revision, response.events, signal);
          if (response.events.length > 0) this.next = Math.max(this.next, response.events.at(-1)!.kv!.modRevision + 1);
          if (this.whole && this.next > revision) this.options.book.follow(this.options.clock.now());
          rush = this.paceTo(revision) > RUSH;
          if (rush) break;
        }
        if (rush) await this.sitOut(signal);
      } catch {
        // no member serves just now; it is tried again, and then so is what a window could not read meanwhile
        told = false;
      }
      if (!signal.aborted) await this.pause(AGAIN_MS);
    }
  }

  /** @returns revisions a second since the last time; 0 where that was just now */
  private paceTo(revision: number): number {
    const now = this.options.clock.monotonic();
    const ms = now - this.passed.at;
    if (ms < PACE_MS) return 0;
    const pace = ((revision - this.passed.revision) * 1000) / ms;
    this.passed = { revision, at: now };
    return pace;
  }

  /** Until the store is calmer its keys are known to change and not to whom; what is missed is heard afterwards, or read where it was too much. */
  private async sitOut(signal: AbortSignal): Promise<void> {
    const { book, clock, onKeys } = this.options;
    book.pause(clock.now());
    let pace = RUSH;
    while (pace > CALM && !signal.aborted) {
      await this.pause(AGAIN_MS);
      pace = this.paceTo((await this.head())?.revision ?? 0);
      onKeys(this.passed.revision, []);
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

  private take(revision: number, events: readonly Event[], signal: AbortSignal): void {
    if (events.length === 0 || signal.aborted) return;
    const now = this.options.clock.now();
    for (const event of events)
      if (event.kv !== undefined) this.options.book.write(event.kv.key.toString("latin1"), stepOf(event, now));
    this.options.onKeys(
      revision,
      events.flatMap((event) => (event.kv === undefined ? [] : [event.kv.key.toString("base64")])),
    );
  }

  /** A store that is another cluster's or that has not come as far was restored; one that went on for too long is no better. */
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

  /** The whole store as of the revision at which the watch began; where that fails, as it is some time later. */
  private async readAll(revision: number, signal: AbortSignal): Promise<void> {
    const { book, clock } = this.options;
    const mine = ++this.readings;
    this.whole = false;
    for (let wait = AGAIN_MS; ; wait = Math.min(AGAIN_MS_MAX, wait * 2)) {
      const at = clock.now();
      try {
        const rows = await this.rowsAt(wait === AGAIN_MS ? revision : 0, at);
        if (signal.aborted || mine !== this.readings) return;
        book.settle(rows, at);
        book.follow(at);
        this.whole = true;
        return;
      } catch {
        // away, compacted meanwhile, or not to be read by this user: until it is read the past has no keys, and says so
        await this.pause(wait);
        if (signal.aborted || mine !== this.readings) return;
      }
    }
  }

  private async rowsAt(revision: number, at: number): Promise<Map<string, KeyStep>> {
    const rows = new Map<string, KeyStep>();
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
    }
    return rows;
  }

  private pause(ms: number): Promise<void> {
    return new Promise((resolve) => this.options.clock.after(ms, resolve));
  }
}
