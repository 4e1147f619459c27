/**
 * The tail of the Raft log that is not yet in storage, and a received snapshot that is waiting to be stored (etcd raft,
 * log_unstable.go). Entries passed to the writer are marked as in progress, and are dropped only when it confirms them
 * (`stableTo`).
 */
import type { Entry, Snapshot } from "../../base/proto/gen/raftpb.ts";
import { sliceWithin } from "./entry-size.ts";
import { fatal, type RaftLogger } from "./logger.ts";

export class Unstable {
  /** The snapshot not yet in storage, if any. */
  snapshot: Snapshot | undefined;
  /** entries[i] has index offset + i. Storage may hold other entries at these indexes; the next write replaces them. */
  entries: Entry[] = [];
  snapshotInProgress = false;
  /** The index after the last entry passed to the writer. At least `offset`. */
  offsetInProgress: number;

  constructor(
    public offset: number,
    private readonly logger: RaftLogger,
  ) {
    this.offsetInProgress = offset;
  }

  /** The first index of the log, if there is an unstable snapshot. */
  firstIndex(): number | undefined {
    return this.snapshot === undefined ? undefined : this.snapshot.metadata.index + 1;
  }

  /** The last index of the log, if there are unstable entries or an unstable snapshot. */
  lastIndex(): number | undefined {
    if (this.entries.length > 0) return this.offset + this.entries.length - 1;
    return this.snapshot?.metadata.index;
  }

  /** Term at `index` if it is known here. */
  term(index: number): number | undefined {
    if (index >= this.offset) return this.entries[index - this.offset]?.term;
    const metadata = this.snapshot?.metadata;
    return metadata !== undefined && metadata.index === index ? metadata.term : undefined;
  }

  hasNextEntries(): boolean {
    return this.entries.length > this.offsetInProgress - this.offset;
  }

  /** The entries not yet passed to the writer, as a new array. */
  nextEntries(): Entry[] {
    return this.hasNextEntries() ? this.entries.slice(this.offsetInProgress - this.offset) : [];
  }

  /** The snapshot, if it has not been passed to the writer yet. */
  nextSnapshot(): Snapshot | undefined {
    return this.snapshotInProgress ? undefined : this.snapshot;
  }

  /** Marks all entries and the snapshot as being written. */
  acceptInProgress(): void {
    if (this.entries.length > 0) this.offsetInProgress = this.offset + this.entries.length;
    if (this.snapshot !== undefined) this.snapshotInProgress = true;
  }

  /**
   * Records that storage contains all entries up to (index, term), and that no pending write will change them. Ignored
   * if that entry has since been replaced.
   */
  stableTo(index: number, term: number): void {
    const held = this.term(index);
    if (held === undefined) {
      this.info(() => `entry at index ${index} missing from unstable log; ignoring`);
      return;
    }
    if (index < this.offset) {
      this.info(() => `entry at index ${index} matched unstable snapshot; ignoring`);
      return;
    }
    if (held !== term) {
      this.info(
        () =>
          `entry at (index,term)=(${index},${term}) mismatched with entry at (${index},${held}) in unstable log; ignoring`,
      );
      return;
    }
    const count = index + 1 - this.offset;
    this.entries = count === this.entries.length ? [] : this.entries.slice(count);
    this.offset = index + 1;
    if (this.offsetInProgress < this.offset) this.offsetInProgress = this.offset;
  }

  stableSnapshotTo(index: number): void {
    if (this.snapshot?.metadata.index !== index) return;
    this.snapshot = undefined;
    this.snapshotInProgress = false;
  }

  /** Resets the log to start after a received snapshot. */
  restore(snapshot: Snapshot): void {
    this.offset = snapshot.metadata.index + 1;
    this.offsetInProgress = this.offset;
    this.entries = [];
    this.snapshot = snapshot;
    this.snapshotInProgress = false;
  }

  /** Appends entries, dropping existing ones at or after the first new index. */
  truncateAndAppend(added: readonly Entry[]): void {
    const from = added[0]!.index;
    const end = this.offset + this.entries.length;
    if (from !== end) {
      if (from <= this.offset) {
        this.info(() => `replace the unstable entries from index ${from}`);
        this.entries = [];
        this.offset = from;
        this.offsetInProgress = from;
      } else {
        this.info(() => `truncate the unstable entries before index ${from}`);
        this.checkBounds(this.offset, from);
        this.entries.length = from - this.offset;
        if (this.offsetInProgress > from) this.offsetInProgress = from;
      }
    }
    for (const entry of added) this.entries.push(entry);
  }

  /** The entries in [lo, hi), limited to `maxSize` encoded bytes but at least one. */
  slice(lo: number, hi: number, maxSize: number): Entry[] {
    this.checkBounds(lo, hi);
    return sliceWithin(this.entries, lo - this.offset, hi - this.offset, maxSize);
  }

  private checkBounds(lo: number, hi: number): void {
    if (lo > hi) fatal(this.logger, `invalid unstable.slice ${lo} > ${hi}`);
    const upper = this.offset + this.entries.length;
    if (lo < this.offset || hi > upper) {
      fatal(this.logger, `unstable.slice[${lo},${hi}) out of bound [${this.offset},${upper}]`);
    }
  }

  private info(text: () => string): void {
    if (this.logger.enabled("info")) this.logger.log("info", text());
  }
}
