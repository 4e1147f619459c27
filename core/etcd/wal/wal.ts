/**
 * A member's write-ahead log (WAL), byte-compatible with etcd 3.6 (server/storage/wal). A WAL accepts appends after it
 * is created, or after it is opened at a snapshot and read to the end.
 * Group commit: a save resolves when its bytes are durable. Saves made during an fdatasync are batched into one write
 * and share the next fdatasync. After a failed write or fsync, the state of the file is unknown, so all later saves are
 * rejected.
 */
import { basename, dirname, join } from "node:path";
import type { Clock } from "../../base/platform/clock.ts";
import type { DiskMeters } from "../../base/platform/meters.ts";
import { type Disk, DiskError, type DiskFile, type HeldLock } from "../../base/platform/disk.ts";
import { ContentsFold, walExists, type WalContents } from "./read-records.ts";
import { RecordDecoder } from "./record-decoder.ts";
import { RecordEncoder } from "./record-encoder.ts";
import { DEFAULT_SEGMENT_BYTES, recordTypes } from "./record.ts";
import { Entry, HardState } from "../../base/proto/gen/raftpb.ts";
import { Snapshot } from "../../base/proto/gen/walpb.ts";
import { parseSegmentName, segmentName, type SegmentName, selectSegments } from "./segment-name.ts";
import { SegmentPipeline } from "./segment-pipeline.ts";
import { WalError } from "./wal-error.ts";

export interface WalOptions {
  /** default 64,000,000 */
  readonly segmentBytes?: number;
  /** --unsafe-no-fsync: saves resolve when written */
  readonly unsafeNoFsync?: boolean;
  /** used to time fsyncs; without it, `onSync` reports a duration of 0 */
  readonly clock?: Clock;
  readonly meters?: DiskMeters;
  /** after each fdatasync of appends: its duration, the highest index it made durable, the bytes it covered */
  readonly onSync?: (durationMs: number, lastIndex: number, bytes: number) => void;
  /** called after a cut, with the path of the new segment */
  readonly onCut?: (path: string) => void;
}

interface Waiter {
  resolve(): void;
  reject(error: unknown): void;
}

/** Bytes of one segment waiting to be written, in order. */
interface Batch {
  readonly buffers: Buffer[];
  bytes: number;
  lastIndex: number;
  /** a caller is waiting for these bytes to be durable */
  mustSync: boolean;
  readonly waiters: Waiter[];
  /** set if this batch fills the segment; the next batch then starts with the new segment's header */
  next: { readonly name: SegmentName; readonly headBytes: number } | undefined;
}

const emptyBatch = (lastIndex: number): Batch => ({
  buffers: [],
  bytes: 0,
  lastIndex,
  mustSync: false,
  waiters: [],
  next: undefined,
});

/** Unsynced records are written once they reach this size, as etcd's page writer does. */
const UNSYNCED_BYTES_MAX = 128 * 1024;
/** Syncs of more bytes than this are not expected to be quick. */
const QUICK_BYTES = 32 * 1024;

/** A locked segment. The lock is awaited only on paths that must not write before holding it. */
interface HeldSegment {
  readonly name: SegmentName;
  readonly file: DiskFile;
  readonly lock: Promise<HeldLock>;
}

const isEmptyState = (state: HardState): boolean => state.term === 0 && state.vote === 0n && state.commit === 0;

export class Wal {
  private readonly segmentBytes: number;
  private encoder: RecordEncoder | undefined;
  private pipeline: SegmentPipeline | undefined;
  private metadata: Buffer | undefined;
  private state = HardState.create();
  private lastEntry = 0;

  /** the end of the written data in the tail file */
  private written = 0;
  /** the end of the encoded data in the segment being encoded */
  private encoded = 0;
  private encodedSequence: number;
  private queue: Batch[] = [];
  private pumping: Promise<void> | undefined;
  private failure: WalError | undefined;
  private closed = false;

  private constructor(
    private readonly disk: Disk,
    /** absolute path of the WAL directory */
    readonly directory: string,
    private held: HeldSegment[],
    private start: { index: number; term: number } | undefined,
    private readonly options: WalOptions,
  ) {
    this.segmentBytes = options.segmentBytes ?? DEFAULT_SEGMENT_BYTES;
    this.encodedSequence = this.tail.name.sequence;
  }

  /**
   * Creates a WAL in `directory`, which must not contain one; its parent must exist. The WAL is built in a temporary
   * directory and renamed, so creation is atomic.
   * @throws WalError wal.exists; DiskError
   */
  static async create(
    disk: Disk,
    directory: string,
    metadata: Buffer | undefined,
    options: WalOptions = {},
  ): Promise<Wal> {
    if (await walExists(disk, directory)) throw new WalError("wal.exists", "file already exists", { path: directory });
    const building = `${directory}.tmp`;
    await disk.remove(building);
    await disk.makeDirectory(building);
    const name = segmentName(0, 0);
    const encoder = new RecordEncoder(0);
    encoder.encodeCrc();
    encoder.encodeBytes(recordTypes.metadata, metadata);
    encoder.encode(recordTypes.snapshot, Snapshot, Snapshot.create());
    const headBytes = encoder.pendingBytes;
    const first = await disk.open(join(building, name.name), "create");
    try {
      await first.allocate(options.segmentBytes ?? DEFAULT_SEGMENT_BYTES);
      await first.write(encoder.take(), 0);
      encoder.release(headBytes);
      await first.datasync();
    } finally {
      await first.close(); // some platforms cannot rename a directory that has open files
    }
    await disk.syncDirectory(building);
    await disk.remove(directory);
    await disk.rename(building, directory);
    await disk.syncDirectory(dirname(directory));

    const wal = new Wal(disk, directory, [await hold(disk, directory, name)], undefined, options);
    wal.begin(encoder, metadata, headBytes);
    return wal;
  }

  /**
   * Opens a WAL for writing; `readAll` must follow. If that reports a torn tail, close it, call `repairWal` and reopen.
   * @throws WalError wal.file_not_found, wal.sequence, wal.locked
   */
  static async open(
    disk: Disk,
    directory: string,
    snapshot: { index: number; term: number },
    options: WalOptions = {},
  ): Promise<Wal> {
    const segments = selectSegments(await disk.list(directory), directory, snapshot.index);
    const held: HeldSegment[] = [];
    try {
      for (const name of segments) held.push(await hold(disk, directory, name));
    } catch (error) {
      await Promise.all(held.map(releaseSegment));
      throw error;
    }
    return new Wal(disk, directory, held, { index: snapshot.index, term: snapshot.term }, options);
  }

  /**
   * Reads everything after the snapshot. When it resolves, all of that is durable, the bytes after the last valid
   * record are zeroed, and the WAL accepts appends.
   * @throws WalError; the WAL then does not accept writes
   */
  async readAll(): Promise<WalContents> {
    const { start } = this;
    if (!start) throw new WalError("wal.state", "wal: decoder not found", { path: this.directory });
    this.start = undefined;
    const decoder = new RecordDecoder(this.held.map(({ file }) => file));
    const fold = new ContentsFold(start, decoder);
    fold.run();
    const contents = fold.result();
    const { file } = this.tail;
    const size = file.size();
    // Remains of a torn write may follow the zero word, and new records would only partly overwrite them.
    await file.truncate(decoder.lastOffset);
    await file.allocate(size);
    await this.syncWhatWasFound();
    this.lastEntry = Math.max(fold.lastIndex, contents.snapshotFound ? start.index : 0);
    this.state = contents.hardState;
    this.begin(new RecordEncoder(decoder.crc), contents.metadata, decoder.lastOffset);
    return contents;
  }

  /**
   * Syncs the recovered WAL. A killed writer's last records and file names may be only in the page cache, and Raft
   * acknowledges recovered entries without saving them again.
   */
  private async syncWhatWasFound(): Promise<void> {
    if (this.options.unsafeNoFsync) return;
    await this.tail.file.datasync();
    for (const directory of [this.directory, dirname(this.directory)]) await this.disk.syncDirectory(directory);
  }

  /**
   * Appends entries, then the hard state if it is given and not empty. Records are written in call order.
   * @param mustSync whether to wait for the disk; by default only when Raft requires it: for entries, a new term or a
   *   new vote
   * @returns resolves when durable; without mustSync it resolves immediately, and the records are synced with the next
   *   save that needs it
   * @throws WalError wal.failed, wal.state, as a rejection
   */
  save(state: HardState | undefined, entries: readonly Entry[], mustSync?: boolean): Promise<void> {
    const encoder = this.encoder;
    if (!encoder || this.failure || this.closed) return Promise.reject(this.refusal());
    const hasState = state !== undefined && !isEmptyState(state);
    if (!hasState && entries.length === 0) return Promise.resolve();
    const sync =
      mustSync ??
      (entries.length > 0 || (hasState && (state.term !== this.state.term || state.vote !== this.state.vote)));
    for (const entry of entries) {
      encoder.encode(recordTypes.entry, Entry, entry);
      this.lastEntry = entry.index;
    }
    if (hasState) {
      this.state = { term: state.term, vote: state.vote, commit: state.commit };
      encoder.encode(recordTypes.state, HardState, state);
    }
    return this.enqueue(encoder, sync);
  }

  /**
   * Records that a snapshot is durable; call after its .snap file is.
   * @throws WalError wal.snapshot_invalid: index > 0 without confState
   */
  saveSnapshot(snapshot: Snapshot): Promise<void> {
    const encoder = this.encoder;
    if (!encoder || this.failure || this.closed) return Promise.reject(this.refusal());
    if (snapshot.index > 0 && !snapshot.confState) {
      const text = `Saved (not-initial) snapshot is missing ConfState: index:${snapshot.index} term:${snapshot.term}`;
      return Promise.reject(new WalError("wal.snapshot_invalid", text, { path: this.directory }));
    }
    encoder.encode(recordTypes.snapshot, Snapshot, snapshot);
    if (this.lastEntry < snapshot.index) this.lastEntry = snapshot.index;
    return this.enqueue(encoder, true);
  }

  /** Writes and syncs everything saved so far, including saves without mustSync. */
  sync(): Promise<void> {
    if (!this.encoder || this.failure || this.closed) return Promise.reject(this.refusal());
    return new Promise((resolve, reject) => {
      const batch = this.lastBatch();
      batch.mustSync = true;
      batch.waiters.push({ resolve, reject });
      this.startPump();
    });
  }

  /** Bytes saved but not yet written: the backlog of a slow disk. */
  get pendingBytes(): number {
    return this.queue.reduce((sum, batch) => sum + batch.bytes, 0);
  }

  /** Index of the last entry (or snapshot) saved. */
  get lastIndex(): number {
    return this.lastEntry;
  }

  /** Names of the segments that must not be purged, in order. */
  heldSegments(): string[] {
    return this.held.map(({ name }) => name.name);
  }

  /** Unlocks the segments that are entirely before `index`, so that they can be purged. */
  async releaseLockTo(index: number): Promise<void> {
    const past = this.held.findIndex(({ name }) => name.index >= index);
    const keepFrom = past < 0 ? this.held.length - 1 : past - 1;
    if (keepFrom <= 0) return;
    const released = this.held.slice(0, keepFrom);
    this.held = this.held.slice(keepFrom);
    await Promise.all(released.map(releaseSegment));
  }

  /**
   * Removes the oldest segments beyond the `keep` newest, stopping at the first locked one. 0 keeps all (--max-wals).
   * @returns paths removed
   */
  async purge(keep: number): Promise<string[]> {
    if (keep <= 0) return [];
    const names = (await this.disk.list(this.directory)).filter((name) => parseSegmentName(name));
    const held = new Set(this.heldSegments());
    const removed: string[] = [];
    for (const name of names.slice(0, Math.max(0, names.length - keep))) {
      if (held.has(name)) break;
      const path = join(this.directory, name);
      await this.disk.remove(path);
      removed.push(path);
    }
    return removed;
  }

  /** Syncs pending saves unless the WAL has failed, then closes and unlocks all segments. */
  async close(): Promise<void> {
    if (this.closed) return;
    if (this.encoder && !this.failure) await this.sync().catch(() => undefined); // pending saves and `failure` report the error
    this.closed = true;
    await this.pumping;
    await this.pipeline?.close();
    await Promise.all(this.held.map(releaseSegment));
  }

  private get tail(): HeldSegment {
    return this.held[this.held.length - 1] as HeldSegment;
  }

  private begin(encoder: RecordEncoder, metadata: Buffer | undefined, offset: number): void {
    encoder.take();
    this.encoder = encoder;
    this.metadata = metadata;
    this.written = offset;
    this.encoded = offset;
    this.pipeline = new SegmentPipeline(this.disk, this.directory, this.segmentBytes);
  }

  private refusal(): WalError {
    if (this.failure) return this.failure;
    const text = this.closed ? "wal: closed" : "wal: readAll must complete before writing";
    return new WalError("wal.state", text, { path: this.directory });
  }

  private lastBatch(): Batch {
    const last = this.queue[this.queue.length - 1];
    if (last) return last;
    const batch = emptyBatch(this.lastEntry);
    this.queue.push(batch);
    return batch;
  }

  private enqueue(encoder: RecordEncoder, mustSync: boolean): Promise<void> {
    const batch = this.lastBatch();
    const bytes = encoder.pendingBytes;
    batch.buffers.push(...encoder.take());
    batch.bytes += bytes;
    batch.lastIndex = this.lastEntry;
    this.encoded += bytes;
    const full = this.encoded >= this.segmentBytes;
    if (full) this.planCut(encoder, batch);
    if (!mustSync && !full) {
      if (batch.bytes >= UNSYNCED_BYTES_MAX) this.startPump();
      return Promise.resolve();
    }
    batch.mustSync = true;
    return new Promise((resolve, reject) => {
      batch.waiters.push({ resolve, reject });
      this.startPump();
    });
  }

  /**
   * Plans a cut after this batch. The next segment's header is encoded now, so that later saves follow it in the CRC
   * chain.
   */
  private planCut(encoder: RecordEncoder, batch: Batch): void {
    this.encodedSequence++;
    encoder.encodeCrc();
    encoder.encodeBytes(recordTypes.metadata, this.metadata);
    if (!isEmptyState(this.state)) encoder.encode(recordTypes.state, HardState, this.state);
    const headBytes = encoder.pendingBytes;
    batch.next = { name: segmentName(this.encodedSequence, this.lastEntry + 1), headBytes };
    const head = emptyBatch(this.lastEntry);
    head.buffers.push(...encoder.take());
    head.bytes = headBytes;
    this.queue.push(head);
    this.encoded = headBytes;
  }

  private startPump(): void {
    this.pumping ??= this.pump();
  }

  private async pump(): Promise<void> {
    // Wait one microtask, so that all saves of this turn share the write.
    await Promise.resolve();
    try {
      for (let batch = this.queue[0]; batch && this.isDue(batch); batch = this.queue[0]) {
        const next = batch.next;
        // Later saves go into the next batch.
        this.queue.shift();
        await this.writeOut(batch);
        for (const waiter of batch.waiters) waiter.resolve();
        batch.waiters.length = 0;
        if (next) await this.cut(next);
      }
    } catch (error) {
      this.fail(error);
    } finally {
      this.pumping = undefined;
    }
  }

  private isDue(batch: Batch): boolean {
    return batch.mustSync || batch.next !== undefined || batch.bytes >= UNSYNCED_BYTES_MAX;
  }

  private async writeOut(batch: Batch): Promise<void> {
    const { file } = this.tail;
    this.writing = batch;
    if (batch.bytes > 0) {
      const { clock, meters } = this.options;
      const begun = clock?.monotonic() ?? 0;
      await file.write(batch.buffers, this.written);
      this.encoder?.release(batch.bytes);
      if (meters !== undefined) {
        meters.walWrite.observe(((clock?.monotonic() ?? 0) - begun) / 1000);
        meters.walBytes += batch.bytes;
      }
    }
    this.written += batch.bytes;
    if (batch.next) await file.truncate(this.written);
    if (batch.mustSync || batch.next) await this.datasync(file, batch);
    this.writing = undefined;
  }

  private syncedIndex = 0;
  /** whether the last synced batch had at most one entry */
  private wasSingle = false;

  /** the batch that was dequeued but is not yet durable; its waiters must be rejected on failure */
  private writing: Batch | undefined;

  private async datasync(file: DiskFile, batch: Batch): Promise<void> {
    if (this.options.unsafeNoFsync) return;
    const { clock, onSync } = this.options;
    const begun = clock?.monotonic() ?? 0;
    const isSingle = batch.lastIndex - this.syncedIndex <= 1;
    // Single entries in a row suggest one sequential writer: it waits for this sync, so no other work will arrive
    // meanwhile.
    const idle = isSingle && this.wasSingle && batch.bytes <= QUICK_BYTES;
    this.wasSingle = isSingle;
    this.syncedIndex = batch.lastIndex;
    await file.datasync(idle);
    onSync?.((clock?.monotonic() ?? 0) - begun, batch.lastIndex, batch.bytes);
  }

  /**
   * Starts a new segment. Its header, at the front of the queue, is written to the prepared file and synced before the
   * rename.
   */
  private async cut(next: { readonly name: SegmentName; readonly headBytes: number }): Promise<void> {
    const { pipeline } = this;
    const batch = this.queue[0];
    if (!pipeline || !batch) throw new WalError("wal.state", "wal: closed", { path: this.directory });
    const file = await pipeline.take();
    const head = takeHead(batch, next.headBytes);
    await file.write(head, 0);
    this.encoder?.release(next.headBytes);
    if (!this.options.unsafeNoFsync) await file.datasync();
    await file.close();
    const path = join(this.directory, next.name.name);
    await this.disk.rename(file.path, path);
    await this.disk.syncDirectory(this.directory);
    // The previous segment and the database are locked, so no other process can intervene and writers need not wait for
    // this lock.
    const lock = this.disk.lock(path, "segment");
    lock.catch((error: unknown) => this.fail(error));
    this.held.push({ name: next.name, file: await this.disk.open(path, "write"), lock });
    this.written = next.headBytes;
    this.options.onCut?.(path);
  }

  private fail(cause: unknown): void {
    const path = cause instanceof DiskError || cause instanceof WalError ? cause.path : this.tail.file.path;
    this.failure ??= new WalError("wal.failed", `wal: ${(cause as Error).message}`, {
      path,
      offset: this.written,
      cause,
    });
    const lost = this.writing ? [this.writing, ...this.queue] : this.queue;
    this.writing = undefined;
    this.queue = [];
    for (const batch of lost) for (const waiter of batch.waiters) waiter.reject(this.failure);
  }
}

/** Removes the first `bytes` from a batch. The header was pushed as a whole, so it ends at a buffer boundary. */
function takeHead(batch: Batch, bytes: number): Buffer[] {
  const head: Buffer[] = [];
  let length = 0;
  while (length < bytes) {
    const buffer = batch.buffers.shift() as Buffer;
    head.push(buffer);
    length += buffer.length;
  }
  batch.bytes -= length;
  return head;
}

/** @throws WalError wal.locked; DiskError */
async function hold(disk: Disk, directory: string, name: SegmentName): Promise<HeldSegment> {
  const path = join(directory, name.name);
  const lock = await lockSegment(disk, path);
  try {
    return { name, file: await disk.open(path, "write"), lock: Promise.resolve(lock) };
  } catch (error) {
    await lock.release();
    throw error;
  }
}

async function releaseSegment({ file, lock }: HeldSegment): Promise<void> {
  await lock.then((held) => held.release()).catch(() => undefined); // a failed lock has already failed the WAL
  await file.close();
}

async function lockSegment(disk: Disk, path: string): Promise<HeldLock> {
  try {
    return await disk.lock(path, "segment");
  } catch (error) {
    if (!(error instanceof DiskError) || error.code !== "EWOULDBLOCK") throw error;
    const text =
      "openAtIndex failed: [openAtIndex] openWALFiles failed: [openWALFiles] fileutil.TryLockFile failed: fileutil: file already locked";
    throw new WalError("wal.locked", text, { path, found: basename(path), cause: error });
  }
}
