/** A write transaction. All its changes share one revision and have separate sub-revisions. It reads its own writes. */
import { type Event, Event_EventType, KeyValue } from "../../base/proto/gen/mvccpb.ts";
import { EMPTY } from "../../base/proto/wire.ts";
import type { KeyList, LeaseAttachments, RangeOptions, RangeResult, WriteTransaction } from "./api.ts";
import type { Keyspace } from "./keyspace.ts";
import { RangeReader } from "./range-reader.ts";

/** A shared placeholder: pushing to an empty array allocates 16 slots, and nearly all transactions change one key. */
const nothing: never[] = [];
const noKeys: KeyList = { length: 0, at: () => EMPTY };

/** Larger deletions are spread over several event loop turns if the store allows it (`writesInTurns`). */
const DELETES_PER_TURN = 2000;

export class StoreTransaction implements WriteTransaction {
  /** the encoded record of each change; decoded only on demand, since most are never read */
  private records: Buffer[] = nothing;
  private decoded: Event[] = nothing;
  /** the keys of the last deletion, and how many at the end of that list have no tombstone yet */
  private keysToDelete: KeyList = noKeys;
  private pendingTombstones = 0;
  private reader: RangeReader | undefined;
  puts = 0;
  deletes = 0;
  ranges = 0;
  putBytes = 0;
  private ended = false;

  /** @param begin the store's revision when it began */
  constructor(
    private readonly keyspace: Keyspace,
    private readonly leases: LeaseAttachments,
    private readonly begin: number,
    private readonly compacted: number,
    private readonly finish: (transaction: StoreTransaction) => void,
  ) {}

  revision(): number {
    return this.changes > 0 ? this.begin + 1 : this.begin;
  }

  get changes(): number {
    return this.records.length + this.pendingTombstones;
  }

  /** Whether work remains for later event loop turns. */
  get isLong(): boolean {
    return this.pendingTombstones > 0 || this.reader?.isDone === false;
  }

  /**
   * Does part of the remaining work.
   * @param watched whether the transaction's events will be needed
   */
  work(watched: boolean): void {
    this.reader?.readOn();
    this.writeTombstones(DELETES_PER_TURN);
    if (watched) this.events();
  }

  /** The events of the changes written so far. */
  events(): Event[] {
    const { records, decoded } = this;
    if (decoded.length === 0) this.decoded = records.map((record) => this.eventOf(record));
    else while (decoded.length < records.length) decoded.push(this.eventOf(records[decoded.length]!));
    return this.decoded;
  }

  compactRevision(): number {
    return this.compacted;
  }

  range(key: Buffer, rangeEnd: Buffer, options: RangeOptions): RangeResult {
    this.ranges++;
    this.writeTombstones();
    this.reader ??= new RangeReader(this.keyspace, this.compacted);
    return this.reader.range(key, rangeEnd, options, this.revision());
  }

  put(key: Buffer, value: Buffer, lease: bigint): number {
    this.checkOpen();
    this.writeTombstones();
    const before = this.leases.leaseOf(key);
    // Do the step that can fail first, so that a failure changes nothing.
    if (lease !== 0n) this.leases.attach(lease, key);
    if (before !== 0n && before !== lease) this.leases.detach(before, key);
    this.puts++;
    this.putBytes += key.length + value.length;
    this.remember(this.keyspace.put(key, value, lease, this.begin + 1, this.records.length));
    return this.begin + 1;
  }

  deleteRange(key: Buffer, rangeEnd: Buffer): { deleted: number; revision: number } {
    this.checkOpen();
    this.writeTombstones();
    this.deletes++;
    const living = this.keyspace.living(key, rangeEnd);
    this.scheduleDeletion(living);
    return { deleted: living.length, revision: this.revision() };
  }

  deleteKeys(keys: KeyList): void {
    this.checkOpen();
    this.writeTombstones();
    this.deletes += keys.length;
    this.scheduleDeletion(keys);
  }

  end(): void {
    this.checkOpen();
    this.ended = true;
    this.finish(this);
  }

  /**
   * Writes up to `most` pending tombstones; by default all, because later operations in the transaction must see them.
   */
  private writeTombstones(most = Infinity): void {
    for (let left = Math.min(most, this.pendingTombstones); left > 0; left--)
      this.deleteOne(this.keysToDelete.at(this.keysToDelete.length - this.pendingTombstones--));
  }

  private scheduleDeletion(keys: KeyList): void {
    this.keysToDelete = keys;
    this.pendingTombstones = keys.length;
    if (keys.length <= DELETES_PER_TURN) this.writeTombstones();
  }

  private eventOf(record: Buffer): Event {
    const kv = KeyValue.decode(record);
    if (kv.modRevision > 0) return { type: Event_EventType.PUT, kv, prevKv: undefined };
    // A tombstone's record contains only the key.
    kv.modRevision = this.begin + 1;
    return { type: Event_EventType.DELETE, kv, prevKv: undefined };
  }

  private deleteOne(key: Buffer): void {
    const record = this.keyspace.delete(key, this.begin + 1, this.records.length);
    const lease = this.leases.leaseOf(key);
    if (lease !== 0n) this.leases.detach(lease, key);
    this.remember(record);
  }

  private remember(record: Buffer): void {
    if (this.records.length === 0) this.records = [record];
    else this.records.push(record);
  }

  private checkOpen(): void {
    if (this.ended) throw new Error("mvcc: the transaction is closed");
  }
}
