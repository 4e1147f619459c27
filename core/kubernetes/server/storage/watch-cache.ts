/**
 * The watch cache (apiserver pkg/storage/cacher): the objects of one resource in memory, updated by one etcd watch,
 * plus a window of recent events. It serves lists, "not older than" reads, and all watches. It learns revisions only
 * from its watch, so after a restore to an older revision it keeps serving its stale contents, as in Kubernetes.
 */
import type { Clock, Timer } from "../../../base/platform/clock.ts";
import type { CacheFact } from "../../../base/probe/apiserver-channel.ts";
import { ApiError, expired, internal, tooLargeResourceVersion } from "../api-error.ts";
import { EventWindow } from "./event-window.ts";
import { StoreError } from "./key-value-store.ts";
import type { KubeObject } from "../../schema/index.ts";
import type { ObjectEvent, ObjectWatchListener, ResourceStore } from "./resource-store.ts";
import { groupVersion, type ServedType, typeName } from "../served-type.ts";

/** How long a read waits for a revision that the cache has not seen, ms. */
const FRESH_MS = 3000;
/**
 * The interval for repeating a progress request, as in Kubernetes: etcd ignores one while any watcher of the stream is
 * behind.
 */
const ASK_MS = 100;
const RELIST_MS = [100, 200, 500, 1000];
const LIST_PAGE = 500;
const BOOKMARK_MS = 60_000;

interface Waiter {
  readonly revision: number;
  /** the reader can fall back to etcd, so it does not wait for a failed cache */
  readonly canFallBack: boolean;
  done(reached: boolean): void;
}

interface CacheOptions {
  readonly clock: Clock;
  readonly log: (text: string, severity?: "E") => void;
  /** the revision to which the API servers have compacted etcd */
  readonly compacted: () => number;
}

export class WatchCache {
  private readonly objects = new Map<string, KubeObject>();
  /** `objects` in key order, until one changes. Authorization lists the roles and bindings for each request. */
  private ordered: readonly KubeObject[] | undefined;
  private readonly window = new EventWindow((object) => this.keyOf(object));
  private readonly listeners = new Set<ObjectWatchListener>();
  private readonly waiters = new Set<Waiter>();
  /** the newest revision known to be complete */
  private revision = 0;
  /** the consistency check has discarded the snapshots before this revision */
  private snapshotsFrom = 0;
  private onReady: () => void = () => undefined;
  private readonly filled = new Promise<void>((resolve) => (this.onReady = resolve));
  private ready = false;
  private watcher: { cancel(): void } | undefined;
  private timer: Timer | undefined;
  private failures = 0;
  private failure = "";
  private closed = false;
  private heartbeat: Timer | undefined;
  private asking: Timer | undefined;

  constructor(
    readonly store: ResourceStore,
    private readonly options: CacheOptions,
  ) {}

  /** Every cache is filled at startup. A cache filled by its first reader would not show the effect of a restore. */
  start(): void {
    void this.fill();
    this.beat();
  }

  close(): void {
    this.closed = true;
    this.timer?.cancel();
    this.heartbeat?.cancel();
    this.asking?.cancel();
    this.watcher?.cancel();
    this.drop(internal("the server is shutting down"));
  }

  /** Waits until the cache is filled and not older than `revision`. @throws ApiError 504 */
  async upTo(revision: number): Promise<number> {
    if (!this.ready) await this.within(this.filled);
    if (this.revision < revision && !(await this.waitFor(revision, false)))
      throw tooLargeResourceVersion(revision, this.revision);
    return this.revision;
  }

  /**
   * The wait of a consistent list. A cache that is ahead of etcd passes at once, which is why lists are stale after a
   * restore. @param revision etcd's current one @returns false if the cache has failed or stays behind
   */
  async catchesUp(revision: number): Promise<boolean> {
    return this.failure === "" && (this.revision >= revision || this.waitFor(revision, true));
  }

  /** The newest revision that the cache has seen. */
  get seen(): number {
    return this.revision;
  }

  get isWatching(): boolean {
    return this.watcher !== undefined;
  }

  private waitFor(revision: number, canFallBack: boolean): Promise<boolean> {
    return new Promise((resolve) => {
      const waiter: Waiter = {
        revision,
        canFallBack,
        done: (reached) => (timer.cancel(), this.waiters.delete(waiter), resolve(reached)),
      };
      const timer = this.options.clock.after(FRESH_MS, () => waiter.done(false));
      this.waiters.add(waiter);
      this.ask();
    });
  }

  private ask(): void {
    this.asking?.cancel();
    if (this.waiters.size === 0 || this.closed) return;
    if (this.watcher !== undefined) this.store.askProgress();
    this.asking = this.options.clock.after(ASK_MS, () => this.ask());
  }

  get(namespace: string, name: string): KubeObject | undefined {
    return this.objects.get(this.store.keyOf(namespace, name));
  }

  /** Ordered as in etcd. @param namespace "": all */
  list(namespace: string): readonly KubeObject[] {
    this.ordered ??= inOrder(this.objects);
    return inNamespace(namespace, this.ordered);
  }

  /** @returns undefined if the cache has no snapshot of that revision @throws ApiError 504 */
  async listAt(namespace: string, revision: number): Promise<readonly KubeObject[] | undefined> {
    if (!this.isWatching) return undefined;
    await this.upTo(revision);
    const objects = this.window.snapshot(
      this.objects,
      revision,
      Math.max(this.snapshotsFrom, this.options.compacted()),
    );
    return objects && inNamespace(namespace, inOrder(objects));
  }

  /** A cache that differs from etcd keeps no snapshots until it has passed a later check. */
  markConsistent(isConsistent: boolean): void {
    this.snapshotsFrom = isConsistent ? Math.min(this.snapshotsFrom, this.revision + 1) : Infinity;
  }

  /** The cache's progress, for the trace. */
  fact(): CacheFact {
    const { type } = this.store;
    const state = !this.ready ? "filling" : this.watcher === undefined ? "cut off" : "watching";
    return {
      group: type.group,
      resource: type.plural,
      revision: this.revision,
      objects: this.objects.size,
      state,
      failure: this.failure,
      streams: this.listeners.size,
    };
  }

  /** Events after `revision`, including past ones. @throws ApiError 410 */
  watch(revision: number, listener: ObjectWatchListener): { cancel(): void } {
    const missed = this.window.after(revision);
    if (missed.length > 0) listener.events(missed);
    this.listeners.add(listener);
    return { cancel: () => void this.listeners.delete(listener) };
  }

  /** Requests progress from etcd, so that watchers get bookmarks. */
  private beat(): void {
    this.heartbeat = this.options.clock.after(BOOKMARK_MS, () => {
      if (this.listeners.size > 0 && this.watcher !== undefined) this.store.askProgress();
      this.beat();
    });
  }

  private async within(work: Promise<void>): Promise<void> {
    let timer: Timer | undefined;
    const late = new Promise<never>((_, reject) => {
      timer = this.options.clock.after(10_000, () =>
        reject(new ApiError(429, "TooManyRequests", "storage is (re)initializing", { retryAfterSeconds: 1 })),
      );
    });
    try {
      await Promise.race([work, late]);
    } finally {
      timer?.cancel();
    }
  }

  private async fill(): Promise<void> {
    while (!this.closed) {
      try {
        await this.relist();
        return;
      } catch (error) {
        if (!(error instanceof ApiError)) throw error;
        if (this.closed) return;
        this.failure = reasonOf(error);
        this.wake();
        // an etcd that is down is reported once, an object that cannot be read at every attempt
        if (this.failures === 0 || !(error.cause instanceof StoreError))
          this.report(`failed to list ${goType(this.store.type)}: ${this.failure}`);
        const pause = RELIST_MS[Math.min(this.failures++, RELIST_MS.length - 1)]!;
        await new Promise<void>((resolve) => (this.timer = this.options.clock.after(pause, resolve)));
      }
    }
  }

  private async relist(): Promise<void> {
    const found = new Map<string, KubeObject>();
    let page = await this.store.list("", LIST_PAGE, 0);
    const { revision } = page;
    for (;;) {
      for (const object of page.items) found.set(this.keyOf(object), object);
      if (page.last === undefined) break;
      page = await this.store.list("", LIST_PAGE, revision, { revision, start: `${page.last}\0` });
    }
    if (this.closed) return;
    // a watch that began after the cache was cut off would miss the difference
    this.drop(expired("the watch cache was filled again"));
    this.failures = 0;
    this.failure = "";
    this.objects.clear();
    this.ordered = undefined;
    for (const [key, object] of found) this.objects.set(key, object);
    this.window.reset(revision);
    this.revision = revision;
    this.ready = true;
    this.onReady();
    this.wake();
    this.watcher = this.store.watch("", "", revision, {
      events: (events) => this.apply(events),
      progress: (at) => this.reached(at),
      failed: (error) => this.lost(error),
    });
  }

  private keyOf({ metadata }: KubeObject): string {
    return this.store.keyOf(metadata.namespace ?? "", metadata.name ?? "");
  }

  private apply(stored: readonly ObjectEvent[]): void {
    this.ordered = undefined;
    const events = stored.map(({ type, object, revision }) => {
      const key = this.keyOf(object);
      // after a restore, the cache's previous object may not be etcd's
      const event = { type, object, revision, previous: this.objects.get(key) };
      if (type === "DELETED") this.objects.delete(key);
      else this.objects.set(key, object);
      this.window.add(event);
      this.revision = revision;
      return event;
    });
    for (const listener of [...this.listeners]) listener.events(events);
    this.wake();
  }

  private reached(revision: number): void {
    // etcd's revision may be lower after a restore, but a cache never goes back
    if (revision <= this.revision) return;
    this.revision = revision;
    for (const listener of [...this.listeners]) listener.progress(revision);
    this.wake();
  }

  private wake(): void {
    for (const waiter of [...this.waiters]) {
      if (waiter.canFallBack && this.failure !== "") waiter.done(false);
      else if (this.revision >= waiter.revision) waiter.done(true);
    }
  }

  /** Closes all watches so that clients relist. The objects are kept for reads that accept stale data. */
  private lost(error: ApiError): void {
    this.watcher = undefined;
    if (this.closed) return;
    this.failure = reasonOf(error);
    if (error.code !== 410) this.report(this.failure);
    else {
      this.options.log("watch chan error: etcdserver: mvcc: required revision has been compacted");
      if (this.listeners.size > 0)
        this.options.log(`Terminating all watchers from cacher ${typeName(this.store.type)}`);
    }
    this.drop(error);
    this.wake();
    this.failures++;
    void this.fill();
  }

  private report(reason: string): void {
    this.options.log(
      `cacher (${typeName(this.store.type)}): unexpected ListAndWatch error: ${reason}; reinitializing...`,
      "E",
    );
  }

  private drop(error: ApiError): void {
    const listeners = [...this.listeners];
    this.listeners.clear();
    for (const listener of listeners) listener.failed(error);
  }
}

function inOrder(objects: ReadonlyMap<string, KubeObject>): KubeObject[] {
  return [...objects].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, object]) => object);
}

function inNamespace(namespace: string, objects: readonly KubeObject[]): readonly KubeObject[] {
  return namespace === "" ? objects : objects.filter(({ metadata }) => metadata.namespace === namespace);
}

/** The storage layer's message, without the additions for a client response. */
function reasonOf({ cause, message }: ApiError): string {
  return cause instanceof StoreError ? cause.message : message.replace(/^Internal error occurred: /, "");
}

/** The type name in a reflector's messages, such as "*core.Secret". */
function goType(type: ServedType): string {
  return type.custom
    ? `${groupVersion(type)}, Kind=${type.kind}`
    : `*${type.group.split(".")[0] || "core"}.${type.kind}`;
}
