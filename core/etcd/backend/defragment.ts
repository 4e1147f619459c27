/**
 * Defragmentation: copies all pairs into a new file without free pages (etcd server/storage/backend/backend.go,
 * defragdb).
 */
import type { Bucket } from "../bbolt/bucket.ts";
import { Database } from "../bbolt/database.ts";
import { BboltError } from "../bbolt/errors.ts";
import type { Transaction } from "../bbolt/transaction.ts";
import type { Disk } from "../../base/platform/disk.ts";
import { nextTurn } from "../../base/platform/next-turn.ts";

const PAIRS_PER_TRANSACTION = 10000;
const PAIRS_PER_TURN = 1000;
/** A transaction keeps its values in memory until it commits, and a thousand values can add up to a gigabyte. */
const BYTES_PER_TRANSACTION = 64 * 1024 * 1024;
const BYTES_PER_TURN = 4 * 1024 * 1024;

/**
 * Writes the state that `source` sees to a new file at `path`, in key order, with pages 90% full.
 * @throws BboltError, DiskError; the new file is removed in that case
 */
export async function writeDefragmentedCopy(disk: Disk, source: Transaction, path: string): Promise<void> {
  try {
    const target = await Database.open(disk, path, { growth: "doubling", pageSize: source.pageSize, turn: nextTurn });
    try {
      await copyBuckets(source, target);
    } finally {
      await target.close();
    }
  } catch (error) {
    await disk.remove(path);
    throw error;
  }
}

async function copyBuckets(source: Transaction, target: Database): Promise<void> {
  let transaction = target.beginWrite();
  try {
    let [inTransaction, bytesHeld, bytesOfTurn] = [0, 0, 0];
    for (const { key: name, isBucket } of source.root.entries()) {
      if (!isBucket) throw misplaced(source, "found a key outside any bucket");
      const from = source.bucket(name) as Bucket;
      let to = openForAppending(transaction, name);
      for (const { key, value, isBucket: nested } of from.entries()) {
        if (nested) throw misplaced(source, "found a nested bucket");
        if (inTransaction === PAIRS_PER_TRANSACTION || bytesHeld >= BYTES_PER_TRANSACTION) {
          await transaction.commit();
          transaction = target.beginWrite();
          to = openForAppending(transaction, name);
          inTransaction = bytesHeld = 0;
        }
        to.put(key, value);
        bytesHeld += value.length;
        bytesOfTurn += value.length;
        if (++inTransaction % PAIRS_PER_TURN !== 0 && bytesOfTurn < BYTES_PER_TURN) continue;
        bytesOfTurn = 0;
        await nextTurn();
      }
    }
    await transaction.commit();
  } catch (error) {
    transaction.rollback();
    throw error;
  }
}

/** etcd uses only top-level buckets, and no keys outside them. */
function misplaced(source: Transaction, what: string): BboltError {
  return new BboltError("bbolt.tree_damaged", `${source.path}: ${what}`, { path: source.path });
}

function openForAppending(transaction: Transaction, name: Buffer): Bucket {
  const bucket = transaction.root.createBucketIfAbsent(name);
  bucket.fillPercent = 0.9;
  return bucket;
}
