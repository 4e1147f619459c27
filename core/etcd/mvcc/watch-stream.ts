/**
 * One client's watchers and their bounded notice queue. Events that do not fit are dropped, and the hub rereads them
 * from the backend once the queue has space. A slow reader therefore uses no extra memory and misses nothing.
 */
import { isOpenEnd } from "./key-range.ts";
import type { WatchClient, WatchNotice, WatchRequestOptions, WatchStream } from "./api.ts";
import type { WatchHub } from "./watch-hub.ts";
import type { Watcher } from "./watcher.ts";

/** The size of etcd's response buffer. A stream with more watchers may queue one notice per watcher. */
const QUEUE_NOTICES_MAX = 128;
/** Queuing stops at this size, although a single revision may exceed it. */
const QUEUE_BYTES_MAX = 8 * 1024 * 1024;
/** Consecutive notices for one watcher are merged up to this size. */
const JOINED_BYTES_MAX = 64 * 1024;

interface Queued {
  readonly notice: WatchNotice;
  readonly bytes: number;
}

export class HubStream implements WatchStream {
  private readonly watchers = new Map<number, Watcher>();
  private nextId = 0;
  private queue: Queued[] = [];
  /** the number of queue items already taken */
  private head = 0;
  private queuedBytes = 0;
  private reader: ((notice: WatchNotice | undefined) => void) | undefined = undefined;
  private closed = false;

  /** @param number the stream's sequence number within the hub */
  constructor(
    private readonly hub: WatchHub,
    readonly number: number,
    readonly client: WatchClient,
  ) {}

  watch(id: number, options: WatchRequestOptions): number {
    if (this.closed) throw new Error("mvcc: watch stream is closed");
    const { key, rangeEnd } = options;
    if (rangeEnd.length > 0 && !isOpenEnd(rangeEnd) && key.compare(rangeEnd) >= 0)
      throw new Error("mvcc: watcher range is empty");
    if (id !== 0 && this.watchers.has(id)) throw new Error("mvcc: duplicate watch ID provided on the WatchStream");
    const chosen = id === 0 ? this.freeId() : id;
    this.watchers.set(chosen, this.hub.join(this, chosen, options));
    return chosen;
  }

  cancel(id: number): boolean {
    const watcher = this.watchers.get(id);
    if (watcher === undefined) return false;
    this.watchers.delete(id);
    this.hub.leave(watcher);
    this.queue = this.queue.slice(this.head).filter((queued) => queued.notice.watchId !== id || this.dropped(queued));
    this.head = 0;
    return true;
  }

  next(): Promise<WatchNotice | undefined> {
    if (this.reader !== undefined) return Promise.reject(new Error("mvcc: a watch stream has one reader"));
    const notice = this.take();
    if (notice !== undefined) return Promise.resolve(notice);
    if (this.closed) return Promise.resolve(undefined);
    return new Promise((resolve) => {
      this.reader = resolve;
    });
  }

  /**
   * The next notice. Consecutive queued notices for the same watcher are merged, so a watcher on a busy range gets one
   * response for many transactions, as it does when catching up.
   */
  take(): WatchNotice | undefined {
    const first = this.shift();
    if (first === undefined) return undefined;
    let { notice, bytes } = first;
    if (this.joins(notice, bytes)) {
      const events = [...notice.events];
      while (this.joins(notice, bytes)) {
        const next = this.shift()!;
        for (const event of next.notice.events) events.push(event);
        bytes += next.bytes;
        notice = { ...next.notice, events };
      }
    }
    if (this.hasCapacity) this.hub.catchUpSoon();
    return notice;
  }

  progressAll(): number | undefined {
    // Queued notices must be delivered first.
    if (this.watchers.size === 0 || this.waiting > 0) return undefined;
    for (const watcher of this.watchers.values()) if (!this.hub.isCurrent(watcher)) return undefined;
    return this.hub.revision();
  }

  progress(id: number): number | undefined {
    const watcher = this.watchers.get(id);
    return watcher !== undefined && this.waiting === 0 && this.hub.isCurrent(watcher) ? this.hub.revision() : undefined;
  }

  close(): void {
    if (this.closed) return;
    this.closed = true;
    for (const watcher of this.watchers.values()) this.hub.leave(watcher);
    this.watchers.clear();
    for (const queued of this.queue.slice(this.head)) this.taken(queued);
    this.queue = [];
    this.head = 0;
    this.queuedBytes = 0;
    this.hub.forget(this);
    this.wake(undefined);
  }

  /** Whether the hub may queue a notice. One transaction may notify all of the stream's watchers. */
  get hasCapacity(): boolean {
    return this.waiting < Math.max(QUEUE_NOTICES_MAX, this.watchers.size) && this.queuedBytes < QUEUE_BYTES_MAX;
  }

  private get waiting(): number {
    return this.queue.length - this.head;
  }

  /** Queues a notice. The hub has checked `hasCapacity`, unless this is a compaction notice. */
  push(notice: WatchNotice, bytes: number): void {
    const { meters } = this.hub;
    if (this.reader !== undefined) {
      meters.events += notice.events.length;
      this.wake(notice);
      return;
    }
    meters.pendingEvents += notice.events.length;
    this.queue.push({ notice, bytes });
    this.queuedBytes += bytes;
  }

  private shift(): Queued | undefined {
    const queued = this.queue[this.head];
    if (queued === undefined) return undefined;
    this.head++;
    // A slow reader's queue is never empty, so consumed items must be released before then.
    if (2 * this.head >= this.queue.length) {
      this.queue = this.queue.slice(this.head);
      this.head = 0;
    }
    this.taken(queued);
    this.hub.meters.events += queued.notice.events.length;
    return queued;
  }

  /** Whether the next notice is for the same watcher and can be merged into one that already has `bytes`. */
  private joins({ watchId, events }: WatchNotice, bytes: number): boolean {
    const next = this.queue[this.head];
    return (
      next !== undefined &&
      next.notice.watchId === watchId &&
      events.length > 0 &&
      next.notice.events.length > 0 &&
      bytes + next.bytes <= JOINED_BYTES_MAX
    );
  }

  private freeId(): number {
    while (this.watchers.has(this.nextId)) this.nextId++;
    return this.nextId++;
  }

  private taken(queued: Queued): void {
    this.queuedBytes -= queued.bytes;
    this.hub.meters.pendingEvents -= queued.notice.events.length;
  }

  private dropped(queued: Queued): boolean {
    this.taken(queued);
    return false;
  }

  private wake(notice: WatchNotice | undefined): void {
    const reader = this.reader;
    this.reader = undefined;
    reader?.(notice);
  }
}
