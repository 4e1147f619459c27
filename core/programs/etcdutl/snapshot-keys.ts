/** Reads the latest revision and the live keys directly from a database, without opening an MVCC store. */
import { decodeKeyRecord } from "./key-record.ts";
import type { Transaction } from "../../etcd/bbolt/transaction.ts";
import type { Steps } from "../long-work.ts";

export function* readKeys(transaction: Transaction): Steps<{ readonly revision: number; readonly live: number }> {
  const live = new Set<string>();
  let revision = 0;
  for (const { key, value } of transaction.bucket(Buffer.from("key"))?.entries() ?? []) {
    const record = decodeKeyRecord(key, value);
    revision = record.main;
    if (record.tombstone) live.delete(record.key);
    else live.add(record.key);
    yield;
  }
  return { revision, live: live.size };
}
