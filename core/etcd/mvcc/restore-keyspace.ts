/** Rebuilds the in-memory index from the `key` bucket (etcd server/storage/mvcc/kvstore.go, restore). */
import type { Backend, BucketName } from "../backend/backend.ts";
import { RecordError } from "../backend/number-record.ts";
import { KeyValue } from "../../base/proto/gen/mvccpb.ts";
import { EMPTY, Reader } from "../../base/proto/wire.ts";
import { keyString } from "./key-range.ts";
import { SUB_MAX } from "./keys/key-table.ts";
import { Keyspace } from "./keyspace.ts";
import { DroppedRevisions, finishedCompactKey, scheduledCompactKey } from "./compactor.ts";
import { isRevision, isTombstone, mainOf, subOf } from "./revision.ts";

export interface RestoredKeyspace {
  readonly keyspace: Keyspace;
  readonly revision: number;
  /** -1: never compacted */
  readonly compactRevision: number;
  /** the revision of a compaction that was started but not finished; 0: none */
  readonly unfinishedCompaction: number;
  /** records that this compaction must delete in addition to those that the index drops */
  readonly strays: DroppedRevisions;
  /** maps each key (latin1) to the lease of its last live record */
  readonly leases: ReadonlyMap<string, bigint>;
}

/** @throws RecordError if a bucket key is not a revision; WireError if a record is not a KeyValue */
export async function restoreKeyspace(backend: Backend, cacheBytes: number): Promise<RestoredKeyspace> {
  const keyspace = new Keyspace(backend, cacheBytes);
  const leases = new Map<string, bigint>();
  const finished = readMark(backend, finishedCompactKey) ?? -1;
  const scheduled = readMark(backend, scheduledCompactKey) ?? 0;
  let revision = Math.max(1, finished, scheduled);
  const unfinishedCompaction = scheduled > finished ? scheduled : 0;
  const strays = new DroppedRevisions();
  const { index } = keyspace;
  await backend.walk("key", (bytes, keyStart, valueStart, valueEnd) => {
    const main = mainOf(bytes, keyStart);
    const sub = subOf(bytes, keyStart);
    if (!isRevision(bytes, keyStart, valueStart) || sub > SUB_MAX)
      throw noRevision("key", bytes.subarray(keyStart, valueStart));
    const dead = isTombstone(bytes, keyStart, valueStart);
    const { key, createRevision, version, lease } = withoutValue(bytes, valueStart, valueEnd);
    // In stored databases, an interrupted compaction may have left tombstones to delete last. The put after such a
    // tombstone need not be version 1 of its key, so its own record must supply the version.
    if (dead && main < unfinishedCompaction && index.count(key, EMPTY, main) === 0) return strays.add(main, sub, dead);
    const entry = index.record(key, main, sub, dead, createRevision, version);
    if (!dead && lease !== 0n) leases.set(keyString(key), lease);
    else if (leases.size > 0 && index.table.lease(entry) !== 0n) leases.delete(keyString(key));
    index.table.setLease(entry, lease);
    revision = Math.max(revision, main);
  });
  return { keyspace, revision, compactRevision: finished, unfinishedCompaction, strays, leases };
}

/** @throws RecordError */
export function mustBeRevision(bucket: BucketName, key: Buffer, revision: Buffer): void {
  if (!isRevision(revision)) throw noRevision(bucket, key, revision);
}

export function noRevision(bucket: BucketName, key: Buffer, revision = key): RecordError {
  return new RecordError(bucket, key, `invalid revision: ${JSON.stringify(revision.toString("hex"))}`);
}

/** Decodes like the generated codec, but creates no views of the record and its value: startup reads millions. */
export function withoutValue(bytes: Buffer, start: number, end: number): KeyValue {
  const reader = new Reader(bytes);
  const kv: KeyValue = { key: EMPTY, createRevision: 0, modRevision: 0, version: 0, value: EMPTY, lease: 0n };
  for (reader.position = start; reader.position < end;) {
    const field = reader.uint(end);
    if (field === 10) kv.key = reader.bytes(end);
    else if (field === 16) kv.createRevision = reader.int(end);
    else if (field === 24) kv.modRevision = reader.int(end);
    else if (field === 32) kv.version = reader.int(end);
    else if (field === 42) reader.position = reader.delimited(end);
    else if (field === 48) kv.lease = BigInt.asIntN(64, reader.big(end));
    else reader.skip(field, end, KeyValue);
  }
  return kv;
}

function readMark(backend: Backend, key: Buffer): number | undefined {
  const value = backend.get("meta", key);
  if (value === undefined) return undefined;
  mustBeRevision("meta", key, value);
  return mainOf(value);
}
