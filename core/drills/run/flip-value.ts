/** Silently changes one value in a member's database, to simulate corruption by a faulty disk or tool. */
import { Database } from "../../etcd/bbolt/database.ts";
import { KeyValue } from "../../base/proto/gen/mvccpb.ts";
import { nodeDisk } from "../../base/platform/node/disk.ts";

/**
 * Changes the newest value of a key. The member must be stopped.
 * @param path the real path of member/snap/db
 * @returns false if the key is not in the database
 */
export async function flipValue(path: string, key: string, value: string): Promise<boolean> {
  const database = await Database.open(nodeDisk, path, {});
  const transaction = database.beginWrite();
  try {
    const bucket = transaction.bucket(Buffer.from("key"));
    let newest: { revision: Buffer; record: KeyValue } | undefined;
    for (const { key: revision, value: bytes } of bucket?.entries() ?? []) {
      const record = KeyValue.decode(bytes);
      if (record.key.toString() === key)
        newest = { revision: Buffer.from(revision), record: { ...record, key: Buffer.from(record.key) } };
    }
    if (newest === undefined) return false;
    bucket!.put(newest.revision, KeyValue.encode({ ...newest.record, value: Buffer.from(value) }));
    await transaction.commit();
    return true;
  } finally {
    // close() waits for open transactions
    transaction.rollback();
    await database.close();
  }
}
