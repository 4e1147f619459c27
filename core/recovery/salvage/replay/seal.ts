/** Turns a closed database into a snapshot in place, so that no second copy is needed. */
import { createHash } from "node:crypto";
import { open } from "node:fs/promises";
import { encodeMetaPage } from "../../../etcd/bbolt/meta.ts";
import { checkpoint, encodePartialMark, PageFile, type PartialMark, type Task } from "../../etcd-files/index.ts";

const CHUNK_BYTES = 1024 * 1024;

/** Cuts off the unused end, appends any mark and the SHA-256, and syncs the file. */
export async function sealSnapshot(path: string, task: Task, mark?: PartialMark): Promise<void> {
  const pages = new PageFile(path);
  pages.close();
  const meta = pages.meta!;
  const end = meta.hwm * meta.pageSize;
  const trailer = mark === undefined ? Buffer.alloc(0) : encodePartialMark(mark, meta);
  const size = end + trailer.length;
  const file = await open(path, "r+");
  try {
    await file.truncate(end);
    await file.write(trailer, 0, trailer.length, end);
    // As in etcd's snapshots, both meta pages describe the same state.
    const metas = Buffer.concat([encodeMetaPage(meta, 0), encodeMetaPage({ ...meta, txid: meta.txid - 1 }, 1)]);
    await file.write(metas, 0, metas.length, 0);
    const [hash, chunk] = [createHash("sha256"), Buffer.allocUnsafe(CHUNK_BYTES)];
    for (let offset = 0; offset < size; offset += CHUNK_BYTES) {
      hash.update(chunk.subarray(0, (await file.read(chunk, 0, CHUNK_BYTES, offset)).bytesRead));
      await checkpoint(task, "restoring", offset, size);
    }
    const digest = hash.digest();
    await file.write(digest, 0, digest.length, size);
    await file.sync();
  } finally {
    await file.close();
  }
}
