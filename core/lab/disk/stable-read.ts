/**
 * Reads the database of a running member without taking locks. bbolt is copy-on-write, so the pages reachable from the
 * current meta page stay intact until the transaction after the next. A read is therefore consistent if no new meta
 * page has appeared when it completes; otherwise it is retried.
 */
import { Database } from "../../etcd/bbolt/database.ts";
import { BboltError } from "../../etcd/bbolt/errors.ts";
import { findMeta } from "../../etcd/bbolt/find-meta.ts";
import type { Transaction } from "../../etcd/bbolt/transaction.ts";
import { nodeDisk } from "../../base/platform/node/disk.ts";

const TRIES = 8;
const CACHE_BYTES = 2 * 1024 * 1024;

export class UnstableReadError extends Error {
  override readonly name = "UnstableReadError";
  constructor() {
    super("the database is changing too fast to be read: try again when there are fewer writes");
  }
}

/** @throws BboltError or DiskError for persistent corruption; UnstableReadError */
export async function stableRead<T>(
  real: string,
  read: (database: Database, transaction: Transaction) => T | Promise<T>,
): Promise<T> {
  let damage: BboltError | undefined;
  for (let tries = 0; tries < TRIES; tries++) {
    try {
      const { value, still } = await once(real, read);
      if (still) return value;
      damage = undefined;
    } catch (error) {
      if (!(error instanceof BboltError)) throw error;
      // overwritten pages look like corruption, so an error counts only if it repeats
      if (damage?.message === error.message) throw error;
      damage = error;
    }
    await new Promise((resolve) => setTimeout(resolve, 5 * tries));
  }
  throw damage ?? new UnstableReadError();
}

async function once<T>(
  real: string,
  read: (database: Database, transaction: Transaction) => T | Promise<T>,
): Promise<{ value: T; still: boolean }> {
  const database = await Database.open(nodeDisk, real, { readOnly: true, pageCacheBytes: CACHE_BYTES });
  try {
    const transaction = database.beginRead();
    try {
      const value = await read(database, transaction);
      const now = await findMeta(database.diskFile, real);
      return { value, still: now.txid === database.meta.txid };
    } finally {
      transaction.rollback();
    }
  } finally {
    await database.close();
  }
}
