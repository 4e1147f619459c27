/** The MVCC store: combines the keyspace, transactions, watches, compaction and hashing (etcd server/storage/mvcc). */
import type { Backend, KeyValuePair } from "../backend/backend.ts";
import { nextTurn } from "../../base/platform/next-turn.ts";
import type { Clock } from "../../base/platform/clock.ts";
import { StoreMeters } from "../../base/platform/meters.ts";
import { EtcdError } from "../../base/proto/errors.ts";
import type { Event } from "../../base/proto/gen/mvccpb.ts";
import type {
  KvHash,
  LeaseAttachments,
  RangeOptions,
  RangeResult,
  ReadView,
  Store,
  WatchClient,
  WatcherState,
  WatchStream,
  WriteTransaction,
} from "./api.ts";
import { CompactionStoppedError, Compactor, DroppedRevisions } from "./compactor.ts";
import { hashRecords } from "./hash-kv.ts";
import { keyBytes } from "./key-range.ts";
import type { Keyspace } from "./keyspace.ts";
import { RangeReader } from "./range-reader.ts";
import { restoreKeyspace, type RestoredKeyspace } from "./restore-keyspace.ts";
import { RevisionSet, encodeRevision } from "./revision.ts";
import { WatchHub } from "./watch-hub.ts";
import { StoreTransaction } from "./write-transaction.ts";

export interface StoreOptions {
  readonly backend: Backend;
  readonly clock: Clock;
  /** must already be restored from the same backend, because restoring the store attaches keys to leases */
  readonly leases: LeaseAttachments;
  /** records a compaction deletes at a time; default 1000 */
  readonly compactionBatchLimit?: number;
  /** the pause between compaction batches; default 10 */
  readonly compactionPauseMs?: number;
  /** bytes of decoded pairs kept in memory; default 8 MiB */
  readonly valueCacheBytes?: number;
  /** Hash the keyspace at each compaction, before anything is deleted, for the compaction hash check. */
  readonly hashCompactions?: boolean;
  /**
   * Finish a transaction that reads a large range, or whose last operation is a large deletion, in later event loop
   * turns. Writers must wait for `finishing`.
   */
  readonly writesInTurns?: boolean;
  readonly meters?: StoreMeters;
  /** Reports nonfatal problems: a key whose lease is missing, or a resumed compaction that failed. */
  readonly warn?: (message: string, detail: Readonly<Record<string, unknown>>) => void;
  /** Notified when an interrupted compaction is resumed, and when a compaction has deleted its records. */
  readonly compactions?: {
    resumed(revision: number): void;
    finished(end: FinishedCompaction): void;
  };
}

/**
 * `hash` covers the records up to `revision` before the compaction, if it was computed. Sizes are the database's
 * current ones, in bytes.
 */
interface FinishedCompaction {
  readonly revision: number;
  readonly tookMs: number;
  readonly hash: number | undefined;
  readonly size: number;
  readonly sizeInUse: number;
}

/** Opens the store on a backend and resumes an interrupted compaction. */
export async function openStore(options: StoreOptions): Promise<MvccStore> {
  return new MvccStore(options, await restoreKeyspace(options.backend, cacheBytes(options)));
}

/** The number of compaction hashes to keep. */
const COMPACTION_HASHES_MAX = 10;
const VALUE_CACHE_BYTES = 8 * 1024 * 1024;

export class MvccStore implements Store {
  /** Set while a closed transaction is not yet visible. Nothing else may be written until it resolves. */
  finishing: Promise<void> | undefined;
  private keyspace: Keyspace;
  private compactor: Compactor;
  /** the compaction that was unfinished when the current database was loaded */
  private resumed: Promise<void> = Promise.resolve();
  private readonly hub: WatchHub;
  private current: number;
  private compacted: number;
  private writing = false;
  private readonly listeners = new Set<(revision: number, events: readonly Event[]) => void>();
  /** hashes and large ranges in progress; a new compaction waits for them before it deletes */
  private readonly reading = new Set<Promise<unknown>>();
  /** Large ranges are read one at a time: twenty at once would all be in memory and would all finish late. */
  private lastRead: Promise<unknown> = Promise.resolve();
  private closed = false;
  private storedHashes: KvHash[] = [];
  private readonly meters: StoreMeters;

  constructor(
    private readonly options: StoreOptions,
    restored: RestoredKeyspace,
  ) {
    this.meters = options.meters ?? new StoreMeters();
    this.keyspace = restored.keyspace;
    this.compactor = this.newCompactor();
    this.current = restored.revision;
    this.compacted = restored.compactRevision;
    this.hub = new WatchHub(
      {
        revision: () => this.current,
        compactRevision: () => this.compacted,
        records: (from, sub, to, limit, bytesMax) => this.records(from, sub, to, limit, bytesMax),
      },
      options.clock,
      this.meters,
    );
    this.settle(restored);
  }

  revision(): number {
    return this.current;
  }

  compactRevision(): number {
    return this.compacted;
  }

  range(key: Buffer, rangeEnd: Buffer, options: RangeOptions): RangeResult {
    this.meters.ranges++;
    const reader = new RangeReader(this.keyspace, this.compacted);
    return reader.range(
      key,
      rangeEnd,
      options.mayWait === true ? { ...options, mayWait: false } : options,
      this.current,
    );
  }

  /**
   * Runs `read` on the current revision. Large ranges are read across event loop turns, so that Raft and other clients
   * are not blocked.
   * @throws EtcdError Stopped, and any error of `read`
   */
  inTurns<T>(read: (view: ReadView) => T): T | Promise<T> {
    const { current, compacted, meters } = this;
    const reader = new RangeReader(this.keyspace, compacted);
    const answer = read({
      revision: () => current,
      compactRevision: () => compacted,
      range(key, rangeEnd, options) {
        meters.ranges++;
        return reader.range(key, rangeEnd, options, current);
      },
    });
    if (reader.isDone) return answer;
    const reading = this.readInTurns(reader, this.lastRead);
    this.lastRead = Promise.allSettled([reading]);
    return this.undisturbed(reading).then((whole) => (whole ? answer : this.inTurns(read)));
  }

  write(): WriteTransaction {
    if (this.writing) throw new Error("mvcc: one write transaction at a time");
    this.writing = true;
    return new StoreTransaction(this.keyspace, this.options.leases, this.current, this.compacted, (transaction) =>
      this.end(transaction),
    );
  }

  compact(revision: number): Promise<void> {
    if (revision <= this.compacted) throw new EtcdError("Compacted");
    if (revision > this.current) throw new EtcdError("FutureRevision");
    return this.outlasting(
      this.scheduleCompaction(revision, this.options.hashCompactions === true ? [this.rememberHash(revision)] : []),
    );
  }

  async hashKv(revision: number): Promise<KvHash> {
    if (revision > 0 && revision < this.compacted) throw new EtcdError("Compacted");
    if (revision > this.current) throw new EtcdError("FutureRevision");
    // 0 means the current revision. An empty store can also be compacted at 0, after which etcd always returns that
    // stored hash.
    if (revision === 0) return this.hashAt(this.current, this.compacted);
    return this.storedHashes.find((each) => each.revision === revision) ?? this.hashAt(revision, this.compacted);
  }

  /** The hashes taken just before the last ten compactions since startup; empty unless `hashCompactions` is set. */
  compactionHashes(): readonly KvHash[] {
    return this.storedHashes;
  }

  watchStream(client?: WatchClient): WatchStream {
    return this.hub.stream(client);
  }

  watchers(most: number): WatcherState[] {
    return this.hub.watchers(most);
  }

  watcherCount(): number {
    return this.hub.watcherCount;
  }

  /** The number of unsynced watchers, for metrics. */
  laggingWatcherCount(): number {
    return this.hub.laggingCount;
  }

  /** For metrics. */
  watchStreamCount(): number {
    return this.hub.streamCount;
  }

  keyCount(): number {
    return this.keyspace.index.liveCount;
  }

  onChange(listener: (revision: number, events: readonly Event[]) => void): () => void {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  }

  async restore(backend: Backend): Promise<void> {
    const restored = await restoreKeyspace(backend, cacheBytes(this.options));
    this.compactor.stop();
    const seen = this.current;
    this.keyspace = restored.keyspace;
    this.compactor = this.newCompactor();
    this.current = restored.revision;
    this.compacted = restored.compactRevision;
    this.storedHashes = [];
    this.settle(restored);
    this.hub.restart(seen);
  }

  close(): void {
    this.closed = true;
    this.compactor.stop();
    this.hub.close();
    this.listeners.clear();
  }

  /** @returns false if a received snapshot replaced the database during the read */
  private async readInTurns(reader: RangeReader, before: Promise<unknown>): Promise<boolean> {
    const { keyspace } = this;
    await before;
    for (; !reader.isDone; reader.readOn()) {
      await nextTurn();
      if (this.closed) throw new EtcdError("Stopped");
      if (keyspace !== this.keyspace) return false;
    }
    return true;
  }

  private undisturbed<T>(reading: Promise<T>): Promise<T> {
    this.reading.add(reading);
    return reading.finally(() => this.reading.delete(reading));
  }

  private end(transaction: StoreTransaction): void {
    if (transaction.isLong && this.options.writesInTurns === true) this.finishing = this.finishInTurns(transaction);
    else {
      while (transaction.isLong) transaction.work(false);
      this.finish(transaction);
    }
  }

  /** Readers do not see the tombstones meanwhile, because they belong to a future revision. */
  private async finishInTurns(transaction: StoreTransaction): Promise<void> {
    while (transaction.isLong) {
      await nextTurn();
      transaction.work(this.isWatched);
    }
    this.finishing = undefined;
    this.finish(transaction);
  }

  private get isWatched(): boolean {
    return this.hub.isListening || this.listeners.size > 0;
  }

  private finish(transaction: StoreTransaction): void {
    this.writing = false;
    this.count(transaction);
    if (transaction.changes === 0) return;
    this.current = transaction.revision();
    if (!this.isWatched) return;
    const events = transaction.events();
    this.hub.notify(this.current, events);
    for (const listener of this.listeners) listener(this.current, events);
  }

  private count({ puts, deletes, ranges, putBytes }: StoreTransaction): void {
    const { meters } = this;
    meters.puts += puts;
    meters.deletes += deletes;
    meters.ranges += ranges;
    meters.putBytes += putBytes;
    if (puts + deletes + ranges > 1) meters.txns++;
  }

  private scheduleCompaction(
    revision: number,
    before: Promise<unknown>[] = [],
    dropped = new DroppedRevisions(),
  ): Promise<void> {
    this.compacted = revision;
    const begun = this.options.clock.monotonic();
    this.keyspace.index.compact(revision, (main, sub, dead) => dropped.add(main, sub, dead));
    this.meters.indexCompaction.observe(this.options.clock.monotonic() - begun);
    return this.compactor.schedule(revision, dropped, Promise.allSettled([...this.reading, ...before]));
  }

  /**
   * Awaits a compaction across a snapshot restore. The received database includes this compaction or a later one,
   * finished or to be resumed, so the caller waits for that one instead.
   */
  private async outlasting(compaction: Promise<void>): Promise<void> {
    const { compactor } = this;
    try {
      await compaction;
    } catch (error) {
      if (compactor === this.compactor) throw error;
      await this.outlasting(this.resumed);
    }
  }

  private async hashAt(revision: number, compactRevision: number): Promise<KvHash> {
    const kept = new RevisionSet();
    const any = this.keyspace.index.keep(revision, compactRevision, kept);
    const { backend } = this.keyspace;
    // A compaction that starts meanwhile waits for the hash; one in progress deletes only records that the hash skips.
    const hashing = this.undisturbed(
      hashRecords(backend, this.options.clock, { revision, compactRevision, kept: any ? kept : undefined }),
    );
    const begun = this.options.clock.monotonic();
    try {
      return { hash: await hashing, revision, compactRevision };
    } finally {
      this.meters.hashByRevision.observe((this.options.clock.monotonic() - begun) / 1000);
    }
  }

  /** Stores the hash of the records between the previous compaction and this one, before they are deleted. */
  private async rememberHash(revision: number): Promise<void> {
    const { keyspace } = this;
    const hash = await this.hashAt(revision, this.compacted);
    // a snapshot may have replaced the store meanwhile
    if (keyspace !== this.keyspace) return;
    this.storedHashes = [...this.storedHashes, hash]
      .sort((a, b) => a.revision - b.revision)
      .slice(-COMPACTION_HASHES_MAX);
  }

  /** After a restore: attaches keys to their leases and resumes an interrupted compaction. */
  private settle(restored: RestoredKeyspace): void {
    for (const [key, lease] of restored.leases) this.reattach(lease, key);
    this.resumed = Promise.resolve();
    if (restored.unfinishedCompaction === 0) return;
    this.options.compactions?.resumed(restored.unfinishedCompaction);
    this.resumed = this.scheduleCompaction(restored.unfinishedCompaction, [], restored.strays);
    this.resumed.catch((error: unknown) => {
      if (!(error instanceof CompactionStoppedError)) this.options.warn?.("failed to resume compaction", { error });
    });
  }

  private reattach(lease: bigint, key: string): void {
    try {
      this.options.leases.attach(lease, keyBytes(key));
    } catch (error) {
      // As in etcd, the key is kept without a lease.
      if (!(error instanceof EtcdError)) throw error;
      this.options.warn?.("failed to attach a lease", { lease, key, error });
    }
  }

  private records(from: number, sub: number, to: number, limit: number, bytesMax?: number): KeyValuePair[] {
    return this.keyspace.backend.range("key", encodeRevision(from, sub), encodeRevision(to, 0), limit, bytesMax);
  }

  private newCompactor(): Compactor {
    const { clock, compactionBatchLimit = 1000, compactionPauseMs = 10 } = this.options;
    const { backend } = this.keyspace;
    return new Compactor({
      backend,
      clock,
      batchLimit: compactionBatchLimit,
      pauseMs: compactionPauseMs,
      meters: this.meters,
      finished: (revision, tookMs) =>
        this.options.compactions?.finished({
          revision,
          tookMs,
          hash: this.storedHashes.find((each) => each.revision === revision)?.hash,
          size: backend.size(),
          sizeInUse: backend.sizeInUse(),
        }),
    });
  }
}

function cacheBytes(options: StoreOptions): number {
  return options.valueCacheBytes ?? VALUE_CACHE_BYTES;
}
