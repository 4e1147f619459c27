/**
 * The live keys on one side of a comparison: a snapshot file or the current cluster. Only each value's revision, size
 * and CRC are kept.
 */
import { Database } from "../../etcd/bbolt/database.ts";
import type { Client } from "../../etcd/client/index.ts";
import { encodeRevision } from "../../etcd/mvcc/revision.ts";
import { crc32c } from "../../base/platform/crc32c.ts";
import { nodeDisk } from "../../base/platform/node/disk.ts";
import { KeyValue } from "../../base/proto/gen/mvccpb.ts";
import { rangePages } from "../keys/range-pages.ts";
import { keyRecords } from "./key-records.ts";

export interface KeyAt {
  readonly main: number;
  readonly sub: number;
  readonly bytes: number;
  /** of the value */
  readonly crc: number;
}

export interface KeyState {
  readonly revision: number;
  /** by key, as a binary string */
  readonly keys: ReadonlyMap<string, KeyAt>;
}

const ZERO = Buffer.from([0]);

/** A side with more keys is rejected; the UI could not show them anyway. */
const KEYS_MAX = 2_000_000;

export class TooManyKeys extends Error {
  override readonly name = "TooManyKeys";
  constructor() {
    super(`more than ${KEYS_MAX} keys: compare with etcdctl and diff instead`);
  }
}

/** @throws BboltError, DiskError, TooManyKeys */
export async function fileKeys(real: string): Promise<KeyState> {
  return withDatabase(real, async (transaction) => {
    const keys = new Map<string, KeyAt>();
    let revision = 0;
    for await (const batch of keyRecords(transaction)) {
      for (const { main, sub, tombstone, key, value } of batch) {
        revision = main;
        if (tombstone) keys.delete(key);
        else keys.set(key, { main, sub, bytes: value.length, crc: crc32c(value) });
      }
      if (keys.size > KEYS_MAX) throw new TooManyKeys();
    }
    return { revision, keys };
  });
}

/** Reads all pages at the first page's revision. @throws StatusError, TooManyKeys */
export async function liveKeys(client: Client): Promise<KeyState> {
  const keys = new Map<string, KeyAt>();
  let revision = 0;
  for await (const { answer } of rangePages(client, { start: ZERO, end: ZERO, revision: 0 })) {
    if (revision === 0) revision = answer.header?.revision ?? 0;
    for (const kv of answer.kvs)
      keys.set(kv.key.toString("latin1"), {
        main: kv.modRevision,
        sub: 0,
        bytes: kv.value.length,
        crc: crc32c(kv.value),
      });
    if (keys.size > KEYS_MAX) throw new TooManyKeys();
  }
  return { revision, keys };
}

/** The value that a file has at a revision; undefined if it has none. */
export async function fileValue(real: string, { main, sub }: KeyAt): Promise<Buffer | undefined> {
  return withDatabase(real, (transaction) => {
    const record = transaction.bucket(Buffer.from("key"))?.get(encodeRevision(main, sub));
    return record === undefined ? undefined : Buffer.from(KeyValue.decode(record).value);
  });
}

async function withDatabase<T>(
  real: string,
  read: (transaction: ReturnType<Database["beginRead"]>) => T | Promise<T>,
): Promise<T> {
  const database = await Database.open(nodeDisk, real, { readOnly: true });
  try {
    const transaction = database.beginRead();
    try {
      return await read(transaction);
    } finally {
      transaction.rollback();
    }
  } finally {
    await database.close();
  }
}
