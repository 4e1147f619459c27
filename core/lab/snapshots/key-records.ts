/** Reads the records of a database's `key` bucket in batches, so that a large file does not block the event loop. */
import type { Transaction } from "../../etcd/bbolt/transaction.ts";
import { isRevision, isTombstone, mainOf, subOf } from "../../etcd/mvcc/revision.ts";
import { KeyValue } from "../../base/proto/gen/mvccpb.ts";
import { WireError } from "../../base/proto/wire.ts";
import { UnreadableRecord } from "../library/damage.ts";

export interface KeyRecord {
  readonly main: number;
  readonly sub: number;
  readonly tombstone: boolean;
  /** binary string */
  readonly key: string;
  readonly value: Buffer;
}

/** Limits of one batch. */
const ENTRIES_PER_TURN = 1000;
const BYTES_PER_TURN = 4 * 1024 * 1024;

/** Yields entries in batches, and lets the event loop run between them. */
export async function* inBatches<T extends { readonly value: Buffer }>(entries: Iterable<T>): AsyncGenerator<T[]> {
  let batch: T[] = [];
  let bytes = 0;
  for (const entry of entries) {
    batch.push(entry);
    bytes += entry.value.length;
    if (batch.length < ENTRIES_PER_TURN && bytes < BYTES_PER_TURN) continue;
    yield batch;
    [batch, bytes] = [[], 0];
    await new Promise((resolve) => setImmediate(resolve));
  }
  yield batch;
}

/** @throws UnreadableRecord if an intact page contains an invalid revision or key-value pair */
export async function* keyRecords(transaction: Transaction): AsyncGenerator<KeyRecord[]> {
  for await (const batch of inBatches(transaction.bucket(Buffer.from("key"))?.entries() ?? [])) {
    yield batch.map(({ key, value }) => {
      const kv = read(key, value);
      return {
        main: mainOf(key),
        sub: subOf(key),
        tombstone: isTombstone(key),
        key: kv.key.toString("latin1"),
        value: kv.value,
      };
    });
  }
}

function read(key: Buffer, value: Buffer): KeyValue {
  if (!isRevision(key)) throw new UnreadableRecord("key", key, "a revision", `${key.length} bytes`);
  try {
    return KeyValue.decode(value);
  } catch (error) {
    if (error instanceof WireError)
      throw new UnreadableRecord("key", key, "an mvccpb.KeyValue", error.message, { cause: error });
    throw error;
  }
}
