/**
 * HashKV: a checksum of the keyspace at a revision, equal on all members (etcd server/storage/mvcc/hash.go). Reads the
 * backend in batches and yields to the event loop between them.
 */
import type { Backend } from "../backend/backend.ts";
import type { Clock } from "../../base/platform/clock.ts";
import { crc32c } from "../../base/platform/crc32c.ts";
import { encodeRevision, isTombstone, mainOf, subOf, type RevisionSet } from "./revision.ts";

export interface HashRange {
  readonly revision: number;
  /** -1: never compacted */
  readonly compactRevision: number;
  /** the records at or before `compactRevision` to include; undefined: all */
  readonly kept: RevisionSet | undefined;
}

const RECORDS_PER_TURN = 1000;
const BYTES_PER_TURN = 4 * 1024 * 1024;

export async function hashRecords(backend: Backend, clock: Clock, range: HashRange): Promise<number> {
  let hash = crc32c(Buffer.from("key"));
  // etcd accepts negative revisions; no record is that old.
  if (range.revision < 0) return hash;
  const end = encodeRevision(range.revision + 1, 0);
  for (let start = encodeRevision(0, 0); ;) {
    const records = backend.range("key", start, end, RECORDS_PER_TURN, BYTES_PER_TURN);
    let bytes = 0;
    for (const { key, value } of records) {
      bytes += value.length;
      if (counts(key, range)) hash = crc32c(value, crc32c(key, hash));
    }
    if (records.length < RECORDS_PER_TURN && bytes < BYTES_PER_TURN) return hash;
    const last = records[records.length - 1]!.key;
    start = encodeRevision(mainOf(last), subOf(last) + 1);
    await new Promise<void>((resolve) => clock.after(0, resolve));
  }
}

function counts(key: Buffer, range: HashRange): boolean {
  const main = mainOf(key);
  if (main > range.compactRevision) return true;
  if (range.kept !== undefined && !range.kept.has(main, subOf(key))) return false;
  // Older etcd versions delete a tombstone at exactly the compact revision. Skip it, so that all versions agree.
  return main !== range.compactRevision || !isTombstone(key);
}
