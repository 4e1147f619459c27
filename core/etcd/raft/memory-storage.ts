/**
 * The Raft log, hard state and snapshot in memory. A member keeps it alongside its WAL; tests and simulations use it as
 * their disk.
 */
import type { ConfState, HardState } from "../../base/proto/gen/raftpb.ts";
import { ConfState as ConfStateCodec, Entry, Snapshot, SnapshotMetadata } from "../../base/proto/gen/raftpb.ts";
import { InvariantError, RaftError } from "./errors.ts";
import { sliceWithin } from "./entry-size.ts";
import type { RaftStorage } from "./storage.ts";

export class MemoryStorage implements RaftStorage {
  private hard: HardState | undefined;
  private latest: Snapshot = Snapshot.create();
  /** log[i] has index log[head].index + i - head; log[head] only marks the index and term before the first entry. */
  private log: Entry[] = [Entry.create()];
  /** The number of compacted entries that still occupy a slot. */
  private head = 0;

  initialState(): { hardState: HardState | undefined; confState: ConfState } {
    return { hardState: this.hard, confState: this.latest.metadata.confState };
  }

  setHardState(state: HardState): void {
    this.hard = state;
  }

  /** @throws InvariantError when `hi` is past the end */
  entries(lo: number, hi: number, maxSize: number): Entry[] {
    const offset = this.offset;
    if (lo <= offset) throw new RaftError("raft.compacted");
    const last = this.lastIndex();
    if (hi > last + 1) throw new InvariantError(`entries' hi(${hi}) is out of bound lastindex(${last})`);
    if (last === offset) throw new RaftError("raft.unavailable");
    return sliceWithin(this.log, this.placeOf(lo), this.placeOf(hi), maxSize);
  }

  term(index: number): number {
    if (index < this.offset) throw new RaftError("raft.compacted");
    const entry = this.log[this.placeOf(index)];
    if (entry === undefined) throw new RaftError("raft.unavailable");
    return entry.term;
  }

  firstIndex(): number {
    return this.offset + 1;
  }

  lastIndex(): number {
    return this.offset + this.log.length - 1 - this.head;
  }

  snapshot(): Snapshot {
    return this.latest;
  }

  /**
   * Replaces all contents with a received snapshot.
   * @throws RaftError "raft.snapshot_out_of_date" if the stored snapshot is at least as new
   */
  applySnapshot(snapshot: Snapshot): void {
    const held = this.latest.metadata.index;
    // A bootstrapping application may have set only the membership, so a snapshot at index 0 can always be replaced.
    if (held !== 0 && held >= snapshot.metadata.index) throw new RaftError("raft.snapshot_out_of_date");
    this.latest = snapshot;
    this.log = [Entry.create({ term: snapshot.metadata.term, index: snapshot.metadata.index })];
    this.head = 0;
  }

  /**
   * Records a snapshot of the state at `index`, with the membership as of then (undefined: that of the last snapshot).
   * @throws RaftError "raft.snapshot_out_of_date"; InvariantError when `index` is not in the log
   */
  createSnapshot(index: number, confState: ConfState | undefined, data: Buffer): Snapshot {
    if (index <= this.latest.metadata.index) throw new RaftError("raft.snapshot_out_of_date");
    const last = this.lastIndex();
    if (index > last) throw new InvariantError(`snapshot ${index} is out of bound lastindex(${last})`);
    const metadata = SnapshotMetadata.create({
      confState: ConfStateCodec.create(confState ?? this.latest.metadata.confState),
      index,
      term: this.log[this.placeOf(index)]!.term,
    });
    this.latest = Snapshot.create({ data, metadata });
    return this.latest;
  }

  /**
   * Drops all entries up to and including `index`, which must be applied.
   * @throws RaftError "raft.compacted" if they are already compacted; InvariantError if `index` is past the end
   */
  compact(index: number): void {
    if (index <= this.offset) throw new RaftError("raft.compacted");
    const last = this.lastIndex();
    if (index > last) throw new InvariantError(`compact ${index} is out of bound lastindex(${last})`);
    const place = this.placeOf(index);
    // Neither the marker nor the slots before it may retain payloads.
    const marker = Entry.create({ term: this.log[place]!.term, index });
    this.log.fill(marker, this.head, place + 1);
    this.head = place;
    // A member compacts every few entries, so the remaining entries are moved only when half of the slots are unused.
    if (this.head < this.log.length / 2) return;
    this.log = this.log.slice(this.head);
    this.head = 0;
  }

  /**
   * Appends entries, replacing existing ones at the same or later indexes. Compacted indexes are skipped.
   * @throws InvariantError on a gap
   */
  append(entries: readonly Entry[]): void {
    if (entries.length === 0) return;
    const first = this.firstIndex();
    const start = entries[0]!.index;
    if (start + entries.length - 1 < first) return;
    const skip = start < first ? first - start : 0;
    const position = this.placeOf(start + skip);
    if (position > this.log.length) {
      throw new InvariantError(`missing log entry [last: ${this.lastIndex()}, append at: ${start}]`);
    }
    // Set the length only to truncate: setting it unchanged would touch the array's spare capacity on every append.
    if (position < this.log.length) this.log.length = position;
    for (let at = skip; at < entries.length; at++) this.log.push(entries[at]!);
  }

  /** Index before the first entry. */
  private get offset(): number {
    return this.log[this.head]!.index;
  }

  private placeOf(index: number): number {
    return index - this.offset + this.head;
  }
}
