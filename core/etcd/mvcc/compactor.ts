/**
 * Deletes compacted records from the backend in the background (etcd server/storage/mvcc/kvstore_compaction.go).
 * Compactions run one at a time, in batches with a pause in between. Each is marked as scheduled and then as finished,
 * so that it can be resumed after a crash. The index supplies the records to delete, so no scan is needed.
 */
import type { Backend } from "../backend/backend.ts";
import type { Clock } from "../../base/platform/clock.ts";
import type { StoreMeters } from "../../base/platform/meters.ts";
import { encodeRevision, packRevision, unpackMain, unpackSub } from "./revision.ts";

export const scheduledCompactKey = Buffer.from("scheduledCompactRev");
export const finishedCompactKey = Buffer.from("finishedCompactRev");

/** The store was closed or replaced before the deletion was done; the next start resumes it. */
export class CompactionStoppedError extends Error {
  override readonly name = "CompactionStoppedError";
  readonly code = "mvcc.compaction_stopped";
}

/**
 * Revisions to delete, oldest first. A reader of the file between two batches, after a crash or from a snapshot,
 * restarts a key's version count after each tombstone, so a tombstone must be deleted before the puts that follow it.
 */
export class DroppedRevisions {
  private readonly packed: number[] = [];
  private readonly tombstones: number[] = [];
  private readonly spelled: Buffer[] = [];

  add(main: number, sub: number, dead: boolean): void {
    const packed = packRevision(main, sub);
    if (packed === undefined) this.spelled.push(encodeRevision(main, sub, dead));
    else if (dead) this.tombstones.push(packed);
    else this.packed.push(packed);
  }

  keys(): IterableIterator<Buffer> {
    const spelled = this.spelled.sort((a, b) => a.compare(b));
    return merged(unpack(this.packed, false), merged(unpack(this.tombstones, true), spelled.values()));
  }
}

function* merged(some: IterableIterator<Buffer>, others: IterableIterator<Buffer>): IterableIterator<Buffer> {
  let other = others.next();
  for (const one of some) {
    for (; other.done !== true && other.value.compare(one) < 0; other = others.next()) yield other.value;
    yield one;
  }
  for (; other.done !== true; other = others.next()) yield other.value;
}

function* unpack(packed: readonly number[], dead: boolean): IterableIterator<Buffer> {
  for (const revision of Float64Array.from(packed).sort())
    yield encodeRevision(unpackMain(revision), unpackSub(revision), dead);
}

export interface CompactorOptions {
  readonly backend: Backend;
  readonly clock: Clock;
  /** records deleted at a time */
  readonly batchLimit: number;
  readonly pauseMs: number;
  readonly meters: StoreMeters;
  /** called after all compacted records are deleted and `revision` is marked as finished */
  readonly finished: (revision: number, tookMs: number) => void;
}

export class Compactor {
  private last: Promise<void> = Promise.resolve();
  private stopped = false;

  constructor(private readonly options: CompactorOptions) {}

  /** Schedules a compaction whose revisions the caller has removed from the index. Deletion waits for `before`. */
  schedule(revision: number, dropped: DroppedRevisions, before: Promise<unknown>): Promise<void> {
    this.options.backend.put("meta", scheduledCompactKey, encodeRevision(revision, 0));
    const done = this.last.then(() => this.run(revision, dropped, before));
    // The next compaction runs even if this one fails; only this one's caller gets the error.
    this.last = done.catch(() => undefined);
    return done;
  }

  stop(): void {
    this.stopped = true;
  }

  private async run(revision: number, dropped: DroppedRevisions, before: Promise<unknown>): Promise<void> {
    const { backend, batchLimit, pauseMs, clock, meters, finished } = this.options;
    await before;
    this.checkRunning();
    const begun = clock.monotonic();
    await backend.commit();
    let count = 0;
    let batchBegun = clock.monotonic();
    for (const key of dropped.keys()) {
      backend.delete("key", key);
      meters.compactedKeys++;
      if (++count % batchLimit !== 0) continue;
      await backend.commit();
      meters.compactionPause.observe(clock.monotonic() - batchBegun);
      await new Promise<void>((resolve) => clock.after(pauseMs, resolve));
      this.checkRunning();
      batchBegun = clock.monotonic();
    }
    this.checkRunning();
    backend.put("meta", finishedCompactKey, encodeRevision(revision, 0));
    await backend.commit();
    const ended = clock.monotonic();
    meters.compactionPause.observe(ended - batchBegun);
    meters.compactionTotal.observe(ended - begun);
    meters.lastCompaction = Math.floor(clock.now() / 1000);
    finished(revision, ended - begun);
  }

  private checkRunning(): void {
    if (this.stopped) throw new CompactionStoppedError("mvcc: compaction was interrupted");
  }
}
