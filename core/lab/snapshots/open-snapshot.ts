/** Opens a host's snapshot or database for the duration of a function. Nothing is written or locked. */
import { type BackupDatabase, openDatabase } from "../../recovery/etcd-files/index.ts";
import { nodeDisk } from "../../base/platform/node/disk.ts";
import { Database } from "../../etcd/bbolt/database.ts";
import type { Transaction } from "../../etcd/bbolt/transaction.ts";

/** Verifies and indexes the whole file, as `backup check` does. @throws BackupError, DiskError */
export async function withVerified<T>(real: string, read: (database: BackupDatabase) => Promise<T>): Promise<T> {
  // The backup reader's own errors would name the path on this computer, not a `DiskError`'s code.
  await (await nodeDisk.open(real, "read")).close();
  const database = await openDatabase(real);
  try {
    return await read(database);
  } finally {
    database.close();
  }
}

/** Reads only the pages that `read` needs. @throws BboltError, DiskError */
export async function withTransaction<T>(real: string, read: (transaction: Transaction) => T | Promise<T>): Promise<T> {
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
