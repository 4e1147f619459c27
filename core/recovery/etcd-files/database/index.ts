/** An etcd database that is read in place, as far as it is readable. */
import { DIGEST_BYTES } from "../../../base/platform/snapshot-digest.ts";
import { BackupError } from "../backup-error.ts";
import type { Task } from "../task.ts";
import { type Digest, type DigestCheck, type DigestOptions, startDigestCheck, waitFor } from "./digest.ts";
import { LEASE_FIELD_BYTES, leaseIn } from "./key-value.ts";
import { PageFile } from "./page-file.ts";
import { type PartialMark, readPartialMark } from "./partial-mark.ts";
import type { StoredRecord } from "./record-index.ts";
import { type Scan, scanDatabase } from "./scan.ts";

export interface BackupDatabase extends Scan {
  readonly digest: Digest;
  /** of a snapshot that `salvage` could not make exact */
  readonly partial: PartialMark | undefined;
  readonly pageSize: number;
  /** what etcd reports as the database's size, and compares with the quota */
  readonly bytes: number;
  readonly fileBytes: number;
  /** the number of keys that exist */
  readonly liveKeys: number;
  /** Another process wrote to the file while it was read, so `damage` may be false. */
  readonly changedWhileRead: boolean;
  /** Reads a record's value from the file, as it is stored. */
  value(record: StoredRecord): Buffer;
  /** Reads the ID of a record's lease from the file; 0 if it has none. */
  lease(record: StoredRecord): bigint;
  close(): void;
}

/** @throws BackupError if it is not a database of etcd; the signal's reason */
export async function openDatabase(path: string, task: Task & DigestOptions = {}): Promise<BackupDatabase> {
  const file = new PageFile(path);
  let check: DigestCheck | undefined;
  try {
    task.signal?.throwIfAborted();
    const { progress } = (check = startDigestCheck(file, task));
    // Reading the pages and hashing run side by side, and the slower of them is reported.
    const report = (done: number): void =>
      task.onProgress?.({ phase: "reading", done: Math.min(done, progress() * file.bytes), total: file.bytes });
    const scan = await scanDatabase(file, { ...task, onProgress: ({ done }) => report(done) });
    if (file.meta === undefined && scan.records.count === 0)
      throw new BackupError("damaged", "neither meta page is valid, and no record was found in it");
    const digest = await waitFor(check.result, task, () => report(file.bytes));
    return {
      ...scan,
      digest,
      partial: readPartialMark(file),
      pageSize: file.pageSize,
      bytes:
        file.meta === undefined
          ? file.bytes - (digest.status === "none" ? 0 : DIGEST_BYTES)
          : file.meta.hwm * file.pageSize,
      fileBytes: file.bytes,
      liveKeys: scan.records.countLiveKeys(),
      changedWhileRead: file.hasChanged(),
      value: (record) => file.readValue(record.valueOffset, record.valueBytes),
      lease: ({ leased, valueOffset, valueBytes }) =>
        leased ? leaseIn(file.read(valueOffset + valueBytes, LEASE_FIELD_BYTES)) : 0n,
      close: () => file.close(),
    };
  } catch (error) {
    await check?.stop();
    file.close();
    throw error;
  }
}
