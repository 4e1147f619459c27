/**
 * The keyspace: combines the in-memory key index with the records in the backend for reading and writing. It knows
 * nothing of transactions or watchers. The key-value pairs that it returns are shared by the cache, watchers and
 * responses, and must not be modified.
 */
import type { Backend } from "../backend/backend.ts";
import { KeyValue } from "../../base/proto/gen/mvccpb.ts";
import { EMPTY, Writer } from "../../base/proto/wire.ts";
import type { KeyList, RangeOptions, RangeResult } from "./api.ts";
import { KeyIndex } from "./keys/key-index.ts";
import type { Entry } from "./keys/key-table.ts";
import { RecordSlab } from "./record-slab.ts";
import { REVISION_BYTES, writeRevision } from "./revision.ts";
import { isEnoughForOneTurn, readRecord, UnreadRecords } from "./unread-records.ts";
import { ValueCache } from "./value-cache.ts";

/** The part of a range that could be read in one event loop turn. */
interface Found extends Omit<RangeResult, "revision"> {
  /** set for a large range: `kvs` is incomplete until these records are read */
  readonly unread: UnreadRecords | undefined;
}

export class Keyspace {
  readonly index = new KeyIndex();
  private readonly table = this.index.table;
  private readonly cache: ValueCache;
  /** Written records are released together, with their batch. */
  private readonly written = new RecordSlab();

  constructor(
    readonly backend: Backend,
    cacheBytes: number,
  ) {
    this.cache = new ValueCache(this.table, cacheBytes);
  }

  /** @param at revision to read at */
  range(key: Buffer, rangeEnd: Buffer, at: number, { limit, countOnly, keysOnly = false }: RangeOptions): Found {
    const { index, table } = this;
    if (countOnly) return { kvs: [], count: index.count(key, rangeEnd, at), unread: undefined };
    const kvs: KeyValue[] = [];
    let cut = false;
    let unread: UnreadRecords | undefined;
    let records = 0;
    let bytes = 0;
    index.scan(key, rangeEnd, (entry) => {
      const position = table.liveAt(entry, at);
      if (position < 0) return true;
      cut = limit > 0 && kvs.length >= limit;
      if (cut) return false;
      const known =
        position < table.newest(entry)
          ? undefined
          : keysOnly
            ? this.withoutValue(entry, position)
            : this.cache.get(entry);
      if (known !== undefined) kvs.push(known);
      else if (isEnoughForOneTurn(records++, bytes)) {
        unread ??= new UnreadRecords(this.backend, kvs);
        unread.add(table.mainAt(entry, position), table.subAt(entry, position));
      } else {
        const kv = this.read(entry, position);
        kvs.push(kv);
        bytes += kv.value.length;
      }
      return true;
    });
    return { kvs, count: cut ? index.count(key, rangeEnd, at) : kvs.length, unread };
  }

  /** The keys in a range that currently exist; valid until the next compaction. */
  living(key: Buffer, rangeEnd: Buffer): KeyList {
    const { table } = this;
    const entries: Entry[] = [];
    this.index.scan(key, rangeEnd, (entry) => {
      if (!table.isDead(entry)) entries.push(entry);
      return true;
    });
    return { length: entries.length, at: (place) => table.key(entries[place]!) };
  }

  /** Writes a record. @returns the encoded record */
  put(key: Buffer, value: Buffer, lease: bigint, main: number, sub: number): Buffer {
    const { table } = this;
    const entry = this.index.record(key, main, sub, false);
    this.cache.release(entry);
    table.setLease(entry, lease);
    return this.write(
      { key, createRevision: table.created(entry), modRevision: main, version: table.version(entry), value, lease },
      main,
      sub,
      false,
    );
  }

  /** Writes a tombstone. @returns its record, which contains only the key */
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

  private read(entry: Entry, position: number): KeyValue {
    const { table } = this;
    const record = readRecord(this.backend, table.mainAt(entry, position), table.subAt(entry, position));
    if (position < table.newest(entry)) return KeyValue.decode(record);
    // Cached pairs are released one by one, so a pair in a shared buffer would retain the bytes of released pairs.
    const own = Buffer.allocUnsafeSlow(record.length);
    own.set(record);
    const kv = KeyValue.decode(own);
    this.cache.hold(entry, kv);
    return kv;
  }

  /** For the newest revision, the index has all fields except the value. */
  private withoutValue(entry: Entry, newest: number): KeyValue {
    const { table } = this;
    const modRevision = table.mainAt(entry, newest);
    return {
      key: table.key(entry),
      createRevision: table.created(entry),
      modRevision,
      version: table.version(entry),
      value: EMPTY,
      lease: table.lease(entry),
    };
  }
}
