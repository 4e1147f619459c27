/** Initializes a database file: two meta pages, an empty freelist and an empty root leaf (bbolt db.go, init). */
import type { DiskFile } from "../../base/platform/disk.ts";
import { alignedBuffer } from "./bytes.ts";
import { encodeMetaPage, type Meta } from "./meta.ts";
import { pageFlags, writePageHeader } from "./page.ts";

const SECTOR_BYTES = 512;

export async function initialize(file: DiskFile, pageSize: number): Promise<void> {
  await file.write([freshImage(pageSize)], 0);
  await file.datasync();
}

function freshImage(pageSize: number): Buffer {
  const meta: Meta = { pageSize, root: 3, rootSequence: 0, freelist: 2, hwm: 4, txid: 0 };
  const freelist = alignedBuffer(pageSize).fill(0);
  writePageHeader(freelist, { id: 2, flags: pageFlags.freelist, count: 0, overflow: 0 });
  const leaf = alignedBuffer(pageSize).fill(0);
  writePageHeader(leaf, { id: 3, flags: pageFlags.leaf, count: 0, overflow: 0 });
  return Buffer.concat([encodeMetaPage(meta), encodeMetaPage({ ...meta, txid: 1 }), freelist, leaf]);
}

/**
 * Whether a file is new or a crash interrupted its initialization: it has at most four pages, and every sector either
 * matches a new file or was never written. It holds no data, so it can be initialized again.
 */
export async function needsInitialization(file: DiskFile, pageSize: number): Promise<boolean> {
  const fresh = freshImage(pageSize);
  const length = file.size();
  if (length > fresh.length) return false;
  const found = Buffer.alloc(length);
  if ((await file.read(found, 0)) < length) return false;
  const nothing = Buffer.alloc(SECTOR_BYTES);
  for (let at = 0; at < length; at += SECTOR_BYTES) {
    const sector = found.subarray(at, at + SECTOR_BYTES);
    const written = sector.equals(fresh.subarray(at, at + sector.length));
    if (!written && !sector.equals(nothing.subarray(0, sector.length))) return false;
  }
  return true;
}
