/** Implements the backend on a bbolt file. See backend.ts for its contract. */
import { dirname } from "node:path";
import type { Bucket } from "../bbolt/bucket.ts";
import { Database } from "../bbolt/database.ts";
import { BboltError } from "../bbolt/errors.ts";
import { BUCKET_FLAG, type Page } from "../bbolt/page.ts";
import type { Transaction } from "../bbolt/transaction.ts";
import type { Clock, Timer } from "../../base/platform/clock.ts";
import { crc32c } from "../../base/platform/crc32c.ts";
import type { Disk, HeldLock } from "../../base/platform/disk.ts";
import {
  type Backend,
  type BackendOptions,
  type BackendSnapshot,
  type BucketName,
  bucketNames,
  type KeyValuePair,
  type PairVisitor,
} from "./backend.ts";
import { writeDefragmentedCopy } from "./defragment.ts";
import { hotCopy } from "./hot-copy.ts";
import { mergedRange } from "./merged-range.ts";
import { nextTurn } from "../../base/platform/next-turn.ts";
import { WriteBuffer } from "./write-buffer.ts";

const nameBytes = new Map(bucketNames.map((name) => [name, Buffer.from(name)] as const));
/** Revisions are appended in order, so pages of the `key` bucket are filled further before they split. */
const APPENDED_FILL_PERCENT = 0.9;
/** How long to insert writes into the tree before yielding to the event loop. One write takes 1 to 50 microseconds. */
const TURN_MS = 4;
/** Writes between two clock checks. */
const WRITES_PER_CLOCK_CHECK = 50;
/** Bytes hashed or scanned before yielding to the event loop. */
const BYTES_PER_TURN = 1024 * 1024;
/** The number of key-value pairs that `entries` reads ahead. */
const ENTRIES_AHEAD = 256;
const nothing: Buffer = Buffer.alloc(0);

/**
 * Opens the database at `path`, creating it with all buckets if it is missing, and starts batching.
 * @param lock the file's lock, if the caller already holds it; by default it is acquired here
 * @throws BboltError for a corrupt file; DiskError (EWOULDBLOCK: another process has locked it)
 */
export async function openBackend(
  disk: Disk,
  clock: Clock,
  path: string,
  options: BackendOptions = {},
  lock?: HeldLock,
): Promise<Backend> {
  const database = await openDatabase(disk, path, options, lock);
  return new BatchingBackend(disk, clock, path, options, database);
}

async function openDatabase(disk: Disk, path: string, options: BackendOptions, lock?: HeldLock): Promise<Database> {
  const readOnly = options.readOnly === true;
  const database = await Database.open(disk, path, {
    readOnly,
    turn: nextTurn,
    ...(lock === undefined ? {} : { lock }),
    ...(options.pageCacheBytes === undefined ? {} : { pageCacheBytes: options.pageCacheBytes }),
  });
  if (readOnly) return database;
  try {
    await createMissingBuckets(database);
  } catch (error) {
    await database.close();
    throw error;
  }
  return database;
}

async function createMissingBuckets(database: Database): Promise<void> {
  const transaction = database.beginWrite();
  try {
    const missing = [...nameBytes.values()].filter((name) => transaction.bucket(name) === undefined);
    for (const name of missing) transaction.root.createBucket(name);
    if (missing.length > 0) await transaction.commit();
  } finally {
    transaction.rollback();
  }
}

class BatchingBackend implements Backend {
  /** receives new writes */
  private active = new WriteBuffer();
  /** the batch being committed; reads consult it until the commit is durable */
  private inFlight: WriteBuffer | undefined;
  private reader: Transaction;
  private buckets = new Map<BucketName, Bucket | undefined>();
  private hook: ((put: (bucket: BucketName, key: Buffer, value: Buffer) => void) => void) | undefined;
  private timer: Timer | undefined;
  /** the running commit or defragmentation; never rejects */
  private busy: Promise<void> | undefined;
  /** the commit that will run next */
  private queued: Promise<void> | undefined;
  /** work whose writes must not be split across commits; never rejects */
  private together: Promise<void> | undefined;
  private failure: Error | undefined;
  private readonly failureListeners: ((error: Error) => void)[] = [];
  private readonly committedListeners: ((durationSeconds: number, operations: number) => void)[] = [];
  private readonly batchIntervalMs: number;
  private readonly batchLimit: number;
  private closing: Promise<void> | undefined;
  private flushPlanned = false;
  private defragmentations = 0;

  constructor(
    private readonly disk: Disk,
    private readonly clock: Clock,
    readonly path: string,
    private readonly options: BackendOptions,
    private database: Database,
  ) {
    this.batchIntervalMs = options.batchIntervalMs ?? 100;
    this.batchLimit = options.batchLimit ?? 10000;
    this.reader = database.beginRead();
  }

  get(bucket: BucketName, key: Buffer): Buffer | undefined {
    const write = this.active.bucket(bucket).get(key) ?? this.inFlight?.bucket(bucket).get(key);
    return write === undefined ? this.stored(bucket)?.get(key) : write.value;
  }

  range(bucket: BucketName, start: Buffer, end: Buffer | undefined, limit: number, bytesMax?: number): KeyValuePair[] {
    const buffers = [this.active.bucket(bucket)];
    if (this.inFlight !== undefined) buffers.push(this.inFlight.bucket(bucket));
    return mergedRange(this.stored(bucket), buffers, start, end, limit, bytesMax);
  }

  /** Reads ahead in small batches, so it sees later puts beyond the current batch and holds no transaction open. */
  *entries(bucket: BucketName): IterableIterator<KeyValuePair> {
    for (let from: Buffer = nothing; ;) {
      const pairs = this.range(bucket, from, undefined, ENTRIES_AHEAD);
      yield* pairs;
      const last = pairs.at(-1);
      if (last === undefined || pairs.length < ENTRIES_AHEAD) return;
      from = Buffer.concat([last.key, Buffer.from([0])]);
    }
  }

  async walk(bucket: BucketName, visit: PairVisitor): Promise<void> {
    if ([this.active, this.inFlight].some((batch) => batch !== undefined && batch.bucket(bucket).writes.length > 0))
      await this.commit();
    this.mustBeOpen();
    const transaction = this.database.beginRead();
    try {
      let bytes = 0;
      for (const leaf of transaction.bucket(nameBytes.get(bucket)!)?.leaves() ?? []) {
        showPairs(leaf, visit);
        bytes += leaf.data.length;
        if (bytes < BYTES_PER_TURN) continue;
        bytes = 0;
        await nextTurn();
      }
    } finally {
      transaction.rollback();
    }
  }

  put(bucket: BucketName, key: Buffer, value: Buffer): void {
    this.take(bucket, key, value);
  }

  delete(bucket: BucketName, key: Buffer): void {
    this.take(bucket, key, undefined);
  }

  onCommit(hook: (put: (bucket: BucketName, key: Buffer, value: Buffer) => void) => void): void {
    this.hook = hook;
  }

  onFailure(listener: (error: Error) => void): void {
    this.failureListeners.push(listener);
  }

  onCommitted(listener: (durationSeconds: number, operations: number) => void): void {
    this.committedListeners.push(listener);
  }

  async commit(): Promise<void> {
    this.mustTakeWrites();
    await this.flush();
    if (this.failure !== undefined) throw this.failure;
  }

  keepTogether(work: Promise<void>): void {
    const together = work
      .catch((error: unknown) => this.fail(error))
      .then(() => {
        // The next such work may have started already.
        if (this.together === together) this.together = undefined;
      });
    this.together = together;
  }

  pending(): number {
    return this.active.operations + (this.inFlight?.operations ?? 0);
  }

  size(): number {
    return this.reader.size;
  }

  sizeInUse(): number {
    return this.reader.size - this.database.freePages.free * this.database.pageSize;
  }

  async snapshot(): Promise<BackendSnapshot> {
    if (this.options.readOnly !== true) await this.commit();
    const { database } = this;
    this.mustBeOpen();
    const snapshot = hotCopy(database);
    const { meters } = this.options;
    if (meters === undefined) return snapshot;
    const begun = this.clock.monotonic();
    return {
      ...snapshot,
      release: () => {
        snapshot.release();
        meters.backendSnapshot.observe((this.clock.monotonic() - begun) / 1000);
      },
    };
  }

  async defragment(): Promise<void> {
    this.mustTakeWrites();
    // Earlier writes go into the copy; writes made during the copy are committed to the new file.
    await this.commit();
    while (this.busy !== undefined) await this.busy;
    this.mustTakeWrites();
    if (this.failure !== undefined) throw this.failure;
    const { meters } = this.options;
    const begun = this.clock.monotonic();
    if (meters !== undefined) meters.defragmenting++;
    await new Promise<void>((resolve, reject) => {
      // The occupying promise never rejects, so waiting commits do not fail when defragmentation does.
      void this.occupy(() => this.replaceByCompactCopy().then(resolve, reject));
    }).finally(() => {
      if (meters === undefined) return;
      meters.defragmenting--;
      meters.defragmentation.observe((this.clock.monotonic() - begun) / 1000);
    });
  }

  async hash(ignore: (bucket: string, key: Buffer) => boolean): Promise<number> {
    if (this.options.readOnly !== true) await this.commit();
    this.mustBeOpen();
    const transaction = this.database.beginRead();
    try {
      let crc = 0;
      let bytes = 0;
      for (const { key: name } of transaction.root.entries()) {
        crc = crc32c(name, crc);
        const bucketName = name.toString();
        for (const { key, value } of transaction.bucket(name)?.entries() ?? []) {
          if (ignore(bucketName, key)) continue;
          crc = crc32c(value, crc32c(key, crc));
          bytes += key.length + value.length;
          if (bytes < BYTES_PER_TURN) continue;
          bytes = 0;
          await nextTurn();
        }
      }
      return crc;
    } finally {
      transaction.rollback();
    }
  }

  close(): Promise<void> {
    this.closing ??= this.shutDown();
    return this.closing;
  }

  private async shutDown(): Promise<void> {
    this.timer?.cancel();
    if (this.options.readOnly !== true && this.failure === undefined) await this.flush();
    while (this.busy !== undefined) await this.busy;
    this.reader.rollback();
    await this.database.close();
  }

  private take(bucket: BucketName, key: Buffer, value: Buffer | undefined): void {
    this.mustTakeWrites();
    this.active.set(bucket, key, value);
    if (this.busy === undefined && this.active.operations >= this.batchLimit) this.flushAfterTurn();
    else this.timer ??= this.clock.after(this.batchIntervalMs, () => this.intervalOver());
  }

  /**
   * A batch is never cut in the middle of an event loop turn. The writes of one turn, such as all effects of one Raft
   * log entry, must be in the same commit as the index that the commit hook adds.
   */
  private flushAfterTurn(): void {
    if (this.flushPlanned) return;
    this.flushPlanned = true;
    queueMicrotask(() => {
      this.flushPlanned = false;
      if (this.busy === undefined && this.closing === undefined) void this.flush();
    });
  }

  private intervalOver(): void {
    this.timer = undefined;
    if (this.active.operations > 0) void this.flush();
  }

  /** Commits the active batch. Never rejects: an error is stored in `failure` and reported to the listeners. */
  private flush(): Promise<void> {
    if (this.failure !== undefined) return Promise.resolve();
    const before = this.busy ?? this.together;
    if (before === undefined) return this.occupy(() => this.commitBatch());
    this.queued ??= before.then(() => {
      this.queued = undefined;
      return this.flush();
    });
    return this.queued;
  }

  private occupy(work: () => Promise<void>): Promise<void> {
    this.busy = work().finally(() => {
      this.busy = undefined;
      // A full batch accumulated while the disk was busy: commit it without waiting for the interval.
      if (this.queued === undefined && this.failure === undefined && this.active.operations >= this.batchLimit)
        void this.flush();
    });
    return this.busy;
  }

  private async commitBatch(): Promise<void> {
    const batch = this.active;
    this.active = new WriteBuffer();
    this.inFlight = batch;
    const started = this.clock.monotonic();
    let transaction: Transaction | undefined;
    try {
      this.hook?.((bucket, key, value) => batch.set(bucket, key, value));
      if (batch.operations > 0) {
        transaction = this.database.beginWrite();
        await writeBatch(transaction, batch, this.clock);
        const writing = this.clock.monotonic();
        await transaction.commit();
        this.options.meters?.commitWrite.observe((this.clock.monotonic() - writing) / 1000);
        this.readFrom(this.database);
      }
    } catch (error) {
      transaction?.rollback();
      // The batch stays readable, so that data does not disappear while the member shuts down.
      this.fail(error);
      return;
    }
    this.inFlight = undefined;
    if (batch.operations > 0) {
      const seconds = (this.clock.monotonic() - started) / 1000;
      for (const listener of this.committedListeners) listener(seconds, batch.operations);
    }
  }

  private fail(error: unknown): void {
    this.failure = error instanceof Error ? error : new Error(String(error));
    this.timer?.cancel();
    for (const listener of this.failureListeners) listener(this.failure);
  }

  private async replaceByCompactCopy(): Promise<void> {
    const temporary = `${dirname(this.path)}/db.tmp.${Math.floor(this.clock.now())}${++this.defragmentations}`;
    const old = this.database;
    await writeDefragmentedCopy(this.disk, this.reader, temporary);
    // Nothing has changed yet: a failure here leaves the old file in use.
    const lock = await this.disk.lock(temporary).catch(async (error: unknown) => {
      await this.disk.remove(temporary);
      throw error;
    });
    try {
      await renameDatabase(this.disk, lock, temporary, this.path);
      this.readFrom(await openDatabase(this.disk, this.path, this.options, lock));
    } catch (error) {
      // The old file may have been unlinked, so anything written to it would be lost.
      this.fail(error);
      throw error;
    }
    // Snapshots that are still being sent keep the old file open until they are released.
    old.close().catch((error: unknown) => this.fail(error));
  }

  /** Switches reads to the last commit of `database`. */
  private readFrom(database: Database): void {
    this.reader.rollback();
    this.database = database;
    this.reader = database.beginRead();
    this.buckets.clear();
  }

  private stored(name: BucketName): Bucket | undefined {
    const known = this.buckets.get(name);
    if (known !== undefined) return known;
    const bucket = this.reader.bucket(nameBytes.get(name) as Buffer);
    this.buckets.set(name, bucket);
    return bucket;
  }

  private mustBeOpen(): void {
    if (this.closing !== undefined) throw new BboltError("bbolt.closed", "backend closed", { path: this.path });
  }

  private mustTakeWrites(): void {
    this.mustBeOpen();
    if (this.options.readOnly === true)
      throw new BboltError("bbolt.read_only", "database is in read-only mode", { path: this.path });
  }
}

/**
 * Durably renames a finished database to `path`.
 * @param lock on the finished file, acquired beforehand so that a process waiting for `path` cannot get in first;
 *   released if the rename fails
 */
export async function renameDatabase(disk: Disk, lock: HeldLock, finished: string, path: string): Promise<void> {
  try {
    await disk.rename(finished, path);
    await disk.syncDirectory(dirname(path));
  } catch (error) {
    await lock.release();
    throw error;
  }
}

function showPairs(leaf: Page, visit: PairVisitor): void {
  for (let index = 0; index < leaf.count; index++) {
    const keyStart = leaf.keyStartAt(index);
    const valueStart = keyStart + leaf.keySizeAt(index);
    if ((leaf.flagsAt(index) & BUCKET_FLAG) === 0)
      visit(leaf.data, keyStart, valueStart, valueStart + leaf.valueSizeAt(index));
  }
}

/** Writes a batch into the tree, bucket by bucket in key order, yielding to the event loop periodically. */
async function writeBatch(transaction: Transaction, batch: WriteBuffer, clock: Clock): Promise<void> {
  let sinceClockCheck = 0;
  let turnBegan = clock.monotonic();
  for (const name of bucketNames) {
    const { writes } = batch.bucket(name);
    if (writes.length === 0) continue;
    const bucket = transaction.root.createBucketIfAbsent(nameBytes.get(name) as Buffer);
    if (name === "key") bucket.fillPercent = APPENDED_FILL_PERCENT;
    for (const write of writes) {
      if (write.value === undefined) bucket.delete(write.key);
      else bucket.put(write.key, write.value);
      if (++sinceClockCheck < WRITES_PER_CLOCK_CHECK) continue;
      sinceClockCheck = 0;
      if (clock.monotonic() - turnBegan < TURN_MS) continue;
      await nextTurn();
      turnBegan = clock.monotonic();
    }
  }
}
