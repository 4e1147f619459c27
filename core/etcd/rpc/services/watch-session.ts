/**
 * One watch stream between a client and the store's watch hub. Control responses are written in the turn that creates
 * the watcher, so "created" always precedes its events. A progress response is written only when no events are pending,
 * so every event up to its revision precedes it.
 */
import type { WatchNotice, WatchStream } from "../../mvcc/api.ts";
import { Code, EtcdError } from "../../../base/proto/errors.ts";
import {
  type WatchCreateRequest,
  WatchCreateRequest_FilterType as Filter,
  type WatchRequest,
  WatchResponse,
} from "../../../base/proto/gen/etcdserverpb.ts";
import type { Event } from "../../../base/proto/gen/mvccpb.ts";
import type { EtcdServer, RequestContext } from "../../server/api.ts";
import type { WatchTimes } from "../metrics/watch-times.ts";
import { headerAt } from "./header.ts";
import { LOOKUPS_PER_TURN, type WatchEncoder } from "./watch-encoder.ts";

/** Watch ID of responses that belong to no watcher. */
const NO_WATCH_ID = -1;

interface Watcher {
  readonly prevKv: boolean;
  readonly fragment: boolean;
  readonly progressNotify: boolean;
  /** something was sent since the last progress round, so the next one is skipped */
  sentEvents: boolean;
}

export class WatchSession {
  private readonly stream: WatchStream;
  private readonly watchers = new Map<number, Watcher>();
  /** true while the pump waits for the store and has nothing to send */
  private idle = false;
  private progressForAll = false;
  private readonly progressFor = new Set<number>();
  private closed = false;

  constructor(
    private readonly server: EtcdServer,
    /** returns undefined while the send buffer has space */
    private readonly sendBytes: (response: Buffer) => Promise<void> | undefined,
    private readonly burstSent: () => void,
    /** shared by all sessions */
    private readonly bytes: WatchEncoder,
    private readonly fragmentBytesMax: number,
    private readonly context: RequestContext,
    private readonly times: WatchTimes,
  ) {
    this.stream = server.watchStream(context.client);
  }

  /** Handles one request of the client. */
  take(request: WatchRequest): Promise<void> | void {
    if (request.createRequest !== undefined) return this.create(request.createRequest);
    if (request.cancelRequest !== undefined) return this.cancel(request.cancelRequest.watchId);
    if (request.progressRequest !== undefined) {
      this.progressForAll = true;
      this.sendProgressWhenIdle();
    }
  }

  /** Sends the store's events until the stream is closed. */
  async pump(): Promise<void> {
    for (;;) {
      this.idle = true;
      if (this.progressForAll || this.progressFor.size > 0) this.sendProgressWhenIdle();
      const notice = await this.stream.next();
      // answer the writer before notifying all watchers
      await new Promise<void>((resolve) => process.nextTick(resolve));
      this.idle = false;
      if (notice === undefined) return;
      let begun = performance.now();
      // send notices that are already queued without a promise for each
      for (let one: WatchNotice | undefined = notice; one !== undefined; one = this.stream.take()) {
        const sending = this.forward(one);
        if (sending !== undefined) await sending;
        const now = performance.now();
        const seconds = (now - begun) / 1000;
        begun = now;
        this.times.events.observe(seconds);
        if (one.events.length > 0) this.times.perEvent.observe(seconds / one.events.length);
      }
      // with watchers on many connections, flush now so that the first need not wait for the last
      this.burstSent();
    }
  }

  /** Sends the periodic progress notifications. */
  notifyProgress(): void {
    const begun = performance.now();
    for (const [id, watcher] of this.watchers) {
      if (!watcher.progressNotify) continue;
      if (!watcher.sentEvents) this.progressFor.add(id);
      watcher.sentEvents = false;
    }
    if (this.progressFor.size > 0) this.sendProgressWhenIdle();
    this.times.progress.observe((performance.now() - begun) / 1000);
  }

  close(): void {
    this.closed = true;
    this.stream.close();
  }

  private create(request: WatchCreateRequest): Promise<void> | void {
    if (request.startRevision < 0) return this.refuse(new EtcdError("Compacted").message);
    const key = request.key.length === 0 ? Buffer.from([0]) : request.key;
    if (!this.server.gate.enabled) return this.begin(request, key);
    // checked only once: as in etcd, an existing watcher continues even if its owner loses permission
    return this.server.gate.checkWatch(key, request.rangeEnd, this.context).then(
      () => this.begin(request, key),
      (error: Error) => this.refuse(refusal(error)),
    );
  }

  private begin(request: WatchCreateRequest, key: Buffer): Promise<void> | void {
    let id: number;
    try {
      id = this.stream.watch(request.watchId, {
        key,
        rangeEnd: request.rangeEnd,
        startRevision: request.startRevision,
        noPut: request.filters.includes(Filter.NOPUT),
        noDelete: request.filters.includes(Filter.NODELETE),
        progressNotify: request.progressNotify,
      });
    } catch (error) {
      return this.refuse((error as Error).message);
    }
    this.watchers.set(id, {
      prevKv: request.prevKv,
      fragment: request.fragment,
      progressNotify: request.progressNotify,
      sentEvents: false,
    });
    return this.control(
      WatchResponse.create({ header: this.header(this.server.revision()), watchId: id, created: true }),
    );
  }

  private refuse(cancelReason: string): Promise<void> | void {
    const header = this.header(this.server.revision());
    return this.control(
      WatchResponse.create({ header, watchId: NO_WATCH_ID, created: true, canceled: true, cancelReason }),
    );
  }

  /** An unknown ID gets no response. */
  private cancel(id: number): Promise<void> | void {
    if (!this.stream.cancel(id)) return;
    this.watchers.delete(id);
    this.progressFor.delete(id);
    return this.control(
      WatchResponse.create({ header: this.header(this.server.revision()), watchId: id, canceled: true }),
    );
  }

  private forward(notice: WatchNotice): Promise<void> | undefined {
    const { watchId, events, revision, compactRevision } = notice;
    const watcher = this.watchers.get(watchId);
    if (watcher === undefined) return undefined; // canceled while this notice was queued
    if (compactRevision !== 0) {
      this.watchers.delete(watchId);
      this.progressFor.delete(watchId);
      return this.send(
        WatchResponse.create({ header: this.header(revision), watchId, compactRevision, canceled: true }),
      );
    }
    if (events.length > 0) {
      watcher.sentEvents = true;
      if (this.progressFor.size > 0) this.progressFor.delete(watchId);
    }
    if (!watcher.prevKv || events.length <= LOOKUPS_PER_TURN)
      return this.sendEvents(notice, watcher.prevKv, watcher.fragment);
    return this.bytes.withPreviousInTurns(events).then((delivered) => {
      if (this.closed || this.watchers.get(watchId) !== watcher) return undefined;
      return this.sendEvents({ ...notice, events: delivered }, false, watcher.fragment);
    });
  }

  private sendEvents(
    { watchId, events, revision }: WatchNotice,
    prevKv: boolean,
    fragment: boolean,
  ): Promise<void> | undefined {
    const bytes = this.bytes.encode(watchId, revision, events, prevKv);
    if (!fragment || events.length < 2 || bytes.length < this.fragmentBytesMax) return this.sendBytes(bytes);
    return this.sendParts(
      WatchResponse.create({
        header: this.header(revision),
        watchId,
        events: this.bytes.delivered(events, prevKv) as Event[],
      }),
    );
  }

  private async sendParts(response: WatchResponse): Promise<void> {
    for (const part of fragments(response, this.fragmentBytesMax)) await this.send(part);
  }

  private async control(response: WatchResponse): Promise<void> {
    const begun = performance.now();
    await this.send(response);
    this.times.control.observe((performance.now() - begun) / 1000);
  }

  private send(response: WatchResponse): Promise<void> | undefined {
    return this.sendBytes(WatchResponse.encode(response));
  }

  /**
   * The store resolves `next` in the turn in which it queues a notice, and promise reactions and ticks run before the
   * next immediate: if the pump is still idle there, every event up to now has been sent.
   */
  private sendProgressWhenIdle(): void {
    setImmediate(() => {
      if (!this.idle || this.closed) return; // the pump retries after sending its events
      if (this.progressForAll) {
        this.progressForAll = false;
        this.progress(NO_WATCH_ID, this.stream.progressAll());
      }
      for (const id of this.progressFor) this.progress(id, this.stream.progress(id));
      this.progressFor.clear();
    });
  }

  private progress(watchId: number, revision: number | undefined): void {
    if (revision === undefined) return;
    // progress responses are small and at most one per watcher and round, so they skip flow control
    this.send(WatchResponse.create({ header: this.header(revision), watchId }))?.catch(() => this.close());
  }

  private header(revision: number): WatchResponse["header"] {
    return headerAt(this.server, revision);
  }
}

/** The cancel reason, formatted as a Go error as in etcd. */
function refusal(error: Error): string {
  const known =
    error instanceof EtcdError && ["InvalidAuthToken", "AuthOldRevision", "UserEmpty"].includes(error.reason)
      ? error
      : new EtcdError("PermissionDenied");
  const code = Object.entries(Code).find(([, value]) => value === known.code)![0];
  return `rpc error: code = ${code} desc = ${known.message}`;
}

/** Splits a response into parts below the limit, unless a single event exceeds it. All but the last set `fragment`. */
function fragments(response: WatchResponse, bytesMax: number): WatchResponse[] {
  const parts: WatchResponse[] = [];
  const empty = WatchResponse.size({ ...response, events: [], fragment: true });
  let events: Event[] = [];
  let size = empty;
  for (const event of response.events) {
    const eventSize = WatchResponse.size(WatchResponse.create({ events: [event] }));
    if (events.length > 0 && size + eventSize >= bytesMax) {
      parts.push({ ...response, events, fragment: true });
      events = [];
      size = empty;
    }
    events.push(event);
    size += eventSize;
  }
  parts.push({ ...response, events, fragment: false });
  return parts;
}
