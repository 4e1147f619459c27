/** One write transaction: all its changes get one revision, told apart by sub-revisions, and it reads its own writes. */
import { type Event, Event_EventType, KeyValue } from "../../ground/proto/gen/mvccpb.ts";
import { EtcdError } from "../../ground/proto/errors.ts";
import type { LeaseAttachments, RangeOptions, RangeResult, WriteTransaction } from "./api.ts";
import type { Keyspace } from "./keyspace.ts";

/** Shared: an array that grows from nothing takes room for sixteen at once, and nearly all transactions change one key. */
const nothing: never[] = [];

/** Checks and reads for anything that reads at a revision: `current` is the newest one the reader may see. */
export function readRange(keyspace: Keyspace, key: Buffer, rangeEnd: Buffer, options: RangeOptions, current: number, compacted: number): RangeResult {
  if (options.revision > current) throw new EtcdError("FutureRevision");
  const at = options.revision <= 0 ? current : options.revision;
  if (at < compacted) throw new EtcdError("Compacted");
  const { kvs, count } = keyspace.range(key, rangeEnd, at, options);
  return { kvs, count, revision: current };
}

export class StoreTransaction implements WriteTransaction {
  /** what was written of each change: most are never looked at again, so they are not decoded */
  private records: Buffer[] = nothing;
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
    return this.records.length;
  }

  events(): Event[] {
    return this.records.map((record): Event => {
      const kv = KeyValue.decode(record);
      if (kv.modRevision > 0) return { type: Event_EventType.PUT, kv, prevKv: undefined };
      // a tombstone's record is the key alone
      kv.modRevision = this.begin + 1;
      return { type: Event_EventType.DELETE, kv, prevKv: undefined };
    });
  }

  compactRevision(): number {
    return this.compacted;
  }

  range(key: Buffer, rangeEnd: Buffer, options: RangeOptions): RangeResult {
    this.ranges++;
    return readRange(this.keyspace, key, rangeEnd, options, this.revision(), this.compacted);
  }

  put(key: Buffer, value: Buffer, lease: bigint): number {
    this.checkOpen();
    const before = this.leases.leaseOf(key);
    // first what can fail, so that a failure changes nothing
    if (lease !== 0n) this.leases.attach(lease, key);
    if (before !== 0n && before !== lease) this.leases.detach(before, key);
    this.puts++;
    this.putBytes += key.length + value.length;
    this.remember(this.keyspace.put(key, value, lease, this.begin + 1, this.changes));
    return this.begin + 1;
  }

  deleteRange(key: Buffer, rangeEnd: Buffer): { deleted: number; revision: number } {
    this.checkOpen();
    this.deletes++;
    const living = this.keyspace.living(key, rangeEnd);
    for (const one of living) this.deleteOne(one);
    return { deleted: living.length, revision: this.revision() };
  }

  end(): void {
    this.checkOpen();
    this.ended = true;
    this.finish(this);
  }

  private deleteOne(key: Buffer): void {
    const record = this.keyspace.delete(key, this.begin + 1, this.changes);
    const lease = this.leases.leaseOf(key);
    if (lease !== 0n) this.leases.detach(lease, key);
    this.remember(record);
  }

  private remember(record: Buffer): void {
    if (this.changes === 0) this.records = [record];
    else this.records.push(record);
  }

  private checkOpen(): void {
    if (this.ended) throw new Error("mvcc: the transaction has ended");
  }
}
