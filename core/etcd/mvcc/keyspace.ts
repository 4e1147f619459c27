/**
 * Keys, their revisions in memory, and their records in the backend, as one thing to read from and to write to.
 * Knows neither transactions nor watchers. The pairs it returns are shared (cache, watchers, answers): nobody may change
 * them or their bytes.
 */
import type { Backend } from "../backend/backend.ts";
import { KeyValue } from "../../ground/proto/gen/mvccpb.ts";
import { EMPTY, Writer } from "../../ground/proto/wire.ts";
import type { RangeOptions, RangeResult } from "./api.ts";
import { keyString } from "./key-range.ts";
import { KeyIndex } from "./keys/key-index.ts";
import type { Entry } from "./keys/key-table.ts";
import { RecordSlab } from "./record-slab.ts";
import { REVISION_BYTES, writeRevision } from "./revision.ts";
import { ValueCache } from "./value-cache.ts";

/** The index says that a record exists which the backend does not have: the member must stop. */
class MissingRecordError extends Error {
  override readonly name = "MissingRecordError";
  readonly code = "mvcc.missing_record";
  constructor(
    readonly key: string,
    readonly main: number,
    readonly sub: number,
  ) {
    super(`mvcc: revision ${main}_${sub} of key ${JSON.stringify(key)} is not in the backend`);
  }
}

export class Keyspace {
  readonly index = new KeyIndex();
  private readonly table = this.index.table;
  private readonly cache: ValueCache;
  /** apart: what is written is let go with its batch, and one cached pair would keep its whole slab */
  private readonly written = new RecordSlab();
  private readonly cached = new RecordSlab();
  private readonly sought = Buffer.alloc(REVISION_BYTES);

  constructor(
    readonly backend: Backend,
    cacheBytes: number,
  ) {
    this.cache = new ValueCache(this.table, cacheBytes);
  }

  /** @param at revision to read at */
  range(key: Buffer, rangeEnd: Buffer, at: number, { limit, countOnly, keysOnly = false }: RangeOptions): Omit<RangeResult, "revision"> {
    const { index, table } = this;
    if (countOnly) return { kvs: [], count: index.count(key, rangeEnd, at) };
    const kvs: KeyValue[] = [];
    let cut = false;
    index.scan(key, rangeEnd, (entry) => {
      const position = table.liveAt(entry, at);
      if (position < 0) return true;
      cut = limit > 0 && kvs.length >= limit;
      if (cut) return false;
      if (position < table.newest(entry)) kvs.push(KeyValue.decode(this.record(entry, position)));
      else kvs.push(keysOnly ? this.withoutValue(entry, position) : (this.cache.get(entry) ?? this.read(entry, position)));
      return true;
    });
    return { kvs, count: cut ? index.count(key, rangeEnd, at) : kvs.length };
  }

  /** The keys of a range that exist now. */
  living(key: Buffer, rangeEnd: Buffer): Buffer[] {
    const keys: Buffer[] = [];
    this.index.scan(key, rangeEnd, (entry) => {
      if (!this.table.isDead(entry)) keys.push(this.table.key(entry));
      return true;
    });
    return keys;
  }

  /** Writes a record. @returns it */
  put(key: Buffer, value: Buffer, lease: bigint, main: number, sub: number): Buffer {
    const { table } = this;
    const entry = this.index.record(key, main, sub, false);
    this.cache.release(entry);
    table.setLease(entry, lease);
    return this.write({ key, createRevision: table.created(entry), modRevision: main, version: table.version(entry), value, lease }, main, sub, false);
  }

  /** Writes a tombstone. @returns its record: the key alone */
  delete(key: Buffer, main: number, sub: number): Buffer {
    this.cache.release(this.index.record(key, main, sub, true));
    return this.write({ key, createRevision: 0, modRevision: 0, version: 0, value: EMPTY, lease: 0n }, main, sub, true);
  }

  private write(kv: KeyValue, main: number, sub: number, dead: boolean): Buffer {
    const revision = this.written.take(dead ? REVISION_BYTES + 1 : REVISION_BYTES);
    writeRevision(revision, 0, main, sub, dead);
    const record = this.written.take(KeyValue.size(kv));
    KeyValue.write(kv, new Writer(record));
    this.backend.put("key", revision, record);
    return record;
  }

  private read(entry: Entry, newest: number): KeyValue {
    // a copy: a view would keep a whole page of the backend alive
    const kv = KeyValue.decode(this.cached.copy(this.record(entry, newest)));
    this.cache.hold(entry, kv);
    return kv;
  }

  /** Of its newest revision the index knows all but the value. */
  private withoutValue(entry: Entry, newest: number): KeyValue {
    const { table } = this;
    const modRevision = table.mainAt(entry, newest);
    return { key: table.key(entry), createRevision: table.created(entry), modRevision, version: table.version(entry), value: EMPTY, lease: table.lease(entry) };
  }

  private record(entry: Entry, position: number): Buffer {
    const main = this.table.mainAt(entry, position);
    const sub = this.table.subAt(entry, position);
    writeRevision(this.sought, 0, main, sub, false);
    const record = this.backend.get("key", this.sought);
    if (record === undefined) throw new MissingRecordError(keyString(this.table.key(entry)), main, sub);
    return record;
  }
}
