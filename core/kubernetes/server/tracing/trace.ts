/**
 * Reports this API server's activity to the lab that started it (probe/apiserver-channel.ts): each request with all of
 * its etcd calls, linked by their async context. Outside a lab, nothing is traced or retained.
 */
import { AsyncLocalStorage } from "node:async_hooks";
import type { Clock, Timer } from "../../../base/platform/clock.ts";
import type {
  ApiserverBatch,
  ApiserverRecord,
  CacheFact,
  ObservedEtcd,
} from "../../../base/probe/apiserver-channel.ts";
import { RequestTrace, type RequestTraceStart } from "./request-trace.ts";
import { Stream, type StreamStart } from "./trace-stream.ts";

/** Records that wait for the next batch; more are dropped and counted. */
const WAITING_MAX = 2000;
const GATHER_MS = 40;
/** How often caches and streams report their progress. */
const BEAT_MS = 1000;
/** The maximum number of reported streams; the newest are omitted. */
const STREAMS_MAX = 512;

export interface TraceTarget {
  send(batch: ApiserverBatch): void;
  /** earlier batches have not been taken yet */
  busy(): boolean;
}

export class Trace {
  /** the state of etcd as of the last calls; always tracked, because it is cheap */
  readonly sight = {
    revision: 0,
    answeredAt: 0,
    highest: 0,
    forgotten: 0,
    failure: "",
    failedAt: 0,
    refused: "",
  } satisfies ObservedEtcd;
  /** the state of all current caches */
  caches: () => readonly CacheFact[] = () => [];
  /** hears each record at once, in the async context of its request */
  onRecord: (record: ApiserverRecord) => void = () => undefined;
  private readonly context = new AsyncLocalStorage<RequestTrace>();
  private readonly streams = new Set<Stream>();
  private waiting: ApiserverRecord[] = [];
  private dropped = 0;
  private flushTimer: Timer | undefined;
  private beatTimer: Timer | undefined;
  private telling = false;
  private acts = 0;
  private opened = 0;
  private reported = "";

  /** @param target undefined outside a lab */
  constructor(
    private readonly clock: Clock,
    private readonly target?: TraceTarget,
  ) {}

  get on(): boolean {
    return this.telling;
  }

  /** Starts reporting, beginning with the streams that are already open. */
  start(): void {
    if (this.target === undefined) return;
    this.telling = true;
    for (const stream of this.streams) this.add(stream.fact());
    this.beat();
  }

  close(): void {
    this.telling = false;
    this.beatTimer?.cancel();
    this.flushTimer?.cancel();
    this.context.disable();
  }

  now(): number {
    return this.clock.now();
  }

  /** The trace of the current request; undefined for the server's background work, and outside a lab. */
  get current(): RequestTrace | undefined {
    return this.telling ? this.context.getStore() : undefined;
  }

  /** Returns undefined outside a lab. */
  begin(start: RequestTraceStart): RequestTrace | undefined {
    if (!this.telling) return undefined;
    return new RequestTrace(++this.acts, this.clock, start, (fact) => this.add(fact));
  }

  within<T>(act: RequestTrace | undefined, work: () => Promise<T>): Promise<T> {
    return act === undefined ? work() : this.context.run(act, work);
  }

  /** Runs work outside the current request's trace, such as work that the request does not wait for. */
  outside<T>(work: () => T): T {
    return this.telling ? this.context.exit(work) : work();
  }

  /** Traces a whole in-process request. */
  async during<T extends { readonly metadata?: object }>(start: RequestTraceStart, work: () => Promise<T>): Promise<T> {
    const act = this.begin(start);
    if (act === undefined) return work();
    try {
      const object = await this.within(act, work);
      act.about(object.metadata);
      act.end(0);
      return object;
    } catch (error) {
      act.failed(error);
      act.end(0);
      throw error;
    }
  }

  /** Registers a new watch. One that opens before `start` is reported then. */
  stream(start: StreamStart): Stream {
    const stream = new Stream(
      ++this.opened,
      this.clock,
      start,
      (fact) => this.add(fact),
      () => this.streams.delete(stream),
    );
    if (this.streams.size < STREAMS_MAX) {
      this.streams.add(stream);
      this.add(stream.fact());
    }
    return stream;
  }

  add(record: ApiserverRecord): void {
    if (!this.telling) return;
    if (this.waiting.length >= WAITING_MAX) this.dropped++;
    else this.waiting.push(record);
    this.onRecord(record);
    this.flushTimer ??= this.clock.after(GATHER_MS, () => this.flush());
  }

  private flush(): void {
    this.flushTimer = undefined;
    if (this.target === undefined || (this.waiting.length === 0 && this.dropped === 0)) return;
    if (this.target.busy()) {
      this.flushTimer = this.clock.after(GATHER_MS, () => this.flush());
      return;
    }
    this.target.send({ type: "records", records: this.waiting, dropped: this.dropped });
    this.waiting = [];
    this.dropped = 0;
  }

  private beat(): void {
    for (const stream of this.streams) if (stream.moved()) this.add(stream.fact());
    const record = { kind: "caches" as const, at: this.clock.now(), caches: this.caches(), etcd: { ...this.sight } };
    const {
      at: _,
      etcd: { answeredAt: __, ...etcd },
      ...rest
    } = record;
    const text = JSON.stringify({ ...rest, etcd });
    if (text !== this.reported) this.add(record);
    this.reported = text;
    this.beatTimer = this.clock.after(BEAT_MS, () => this.beat());
  }
}
