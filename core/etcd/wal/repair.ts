/**
 * Truncates a torn record at the end of the last WAL segment (etcd server/storage/wal/repair.go). Nothing else is
 * repaired: a CRC mismatch is corruption, and the member must be restored from its peers.
 */
import { join } from "node:path";
import type { Disk, DiskFile } from "../../base/platform/disk.ts";
import { RecordDecoder } from "./record-decoder.ts";
import { segmentsOf } from "./segment-name.ts";
import { WalError } from "./wal-error.ts";

const COPY_BYTES = 64 * 1024;
const ZEROS = Buffer.alloc(COPY_BYTES);

export interface WalRepair {
  readonly path: string;
  /** the offset at which the file was truncated; undefined if no repair was needed */
  readonly truncatedAt: number | undefined;
  /** path of the backup of the original file */
  readonly copy: string | undefined;
}

/**
 * Repairs the last segment in `directory`. The WAL must not be open.
 * @throws WalError the original error, if it cannot be repaired; DiskError
 */
export async function repairWal(disk: Disk, directory: string): Promise<WalRepair> {
  const last = segmentsOf(await disk.list(directory), directory).at(-1);
  if (!last) throw new WalError("wal.file_not_found", "wal: file not found", { path: directory });
  const path = join(directory, last.name);
  const lock = await disk.lock(path, "segment");
  try {
    const file = await disk.open(path, "write");
    try {
      const end = findTear(file);
      if (end === undefined) return { path, truncatedAt: undefined, copy: undefined };
      const copy = `${path}.broken`;
      await copyFile(disk, file, copy);
      await file.truncate(end);
      await file.datasync();
      return { path, truncatedAt: end, copy };
    } finally {
      await file.close();
    }
  } finally {
    await lock.release();
  }
}

/** @returns the end offset of the last valid record, if the next record is torn */
function findTear(file: DiskFile): number | undefined {
  const decoder = new RecordDecoder([file]);
  try {
    while (decoder.next());
    return undefined;
  } catch (error) {
    if (error instanceof WalError && error.code === "wal.torn") return decoder.lastOffset;
    throw error;
  }
}

/**
 * The copy is sparse, as the segment is. A full disk tears the last record, and 64 MB of written zeros would fill that
 * disk again.
 */
async function copyFile(disk: Disk, from: DiskFile, path: string): Promise<void> {
  await disk.remove(path);
  const copy = await disk.open(path, "create");
  try {
    const chunk = Buffer.allocUnsafe(COPY_BYTES);
    for (let position = 0; position < from.size();) {
      const count = await from.read(chunk, position);
      if (count === 0) break;
      const bytes = chunk.subarray(0, count);
      if (!bytes.equals(ZEROS.subarray(0, count))) await copy.write([bytes], position);
      position += count;
    }
    await copy.truncate(from.size());
  } catch (error) {
    // A part of a copy only takes space.
    await disk.remove(path);
    throw error;
  } finally {
    await copy.close();
  }
}
