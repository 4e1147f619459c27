/**
 * The live keys on one side of a comparison: a snapshot file or the current cluster. Only each value's revision, size
 * and CRC are kept.
 */
import { BackupError } from "../../recovery/etcd-files/index.ts";
import { yieldIfDue } from "../../base/platform/time-slice.ts";
import type { Client } from "../../etcd/client/index.ts";
import { encodeRevision } from "../../etcd/mvcc/revision.ts";
import { crc32c } from "../../base/platform/crc32c.ts";
import { KeyValue } from "../../base/proto/gen/mvccpb.ts";
import { rangePages } from "../keys/range-pages.ts";
import { withTransaction, withVerified } from "./open-snapshot.ts";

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

/** @throws BackupError, DiskError, TooManyKeys */
export async function fileKeys(real: string): Promise<KeyState> {
  return withVerified(real, async (database) => {
    const { records, escapedKeys, damage, liveKeys: count } = database;
    // A key that cannot be read would be shown as added or removed.
    const loss = damage.find(({ kind }) => kind !== "length" && kind !== "meta" && kind !== "freelist");
    if (loss !== undefined) throw new BackupError("damaged", loss.text);
    if (count > KEYS_MAX) throw new TooManyKeys();
    const keys = new Map<string, KeyAt>();
    for (const { record, live, sub } of records.all()) {
      if (!live) continue;
      const key = (escapedKeys.get(record.key) ?? Buffer.from(record.key)).toString("latin1");
      keys.set(key, { main: record.revision, sub, bytes: record.valueBytes, crc: crc32c(database.value(record)) });
      const pause = yieldIfDue();
      if (pause !== undefined) await pause;
    }
    return { revision: database.revision, keys };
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
  return withTransaction(real, (transaction) => {
    const record = transaction.bucket(Buffer.from("key"))?.get(encodeRevision(main, sub));
    return record === undefined ? undefined : Buffer.from(KeyValue.decode(record).value);
  });
}
