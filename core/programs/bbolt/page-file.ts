/** Raw page access to a database file, without locking it or reading its B+trees. For files too damaged to open. */
import { alignedBuffer } from "../../etcd/bbolt/bytes.ts";
import { findMeta } from "../../etcd/bbolt/find-meta.ts";
import type { Meta } from "../../etcd/bbolt/meta.ts";
import { readPageHeader } from "../../etcd/bbolt/page.ts";
import type { DiskFile } from "../../base/platform/disk.ts";
import { programDisk } from "../../base/platform/node/disk.ts";
import { failure } from "./source.ts";

export class PageFile {
  private constructor(
    readonly file: DiskFile,
    /** the newest valid meta page */
    readonly meta: Meta,
  ) {}

  static async use<T>(path: string, use: (pages: PageFile) => Promise<T>): Promise<T> {
    const file = await programDisk.open(path, "read");
    try {
      return await use(new PageFile(file, await findMeta(file, path)));
    } finally {
      await file.close();
    }
  }

  /** With its overflow pages. @throws ExitError */
  read(id: number): Buffer {
    const first = this.run(id, 1);
    const header = readPageHeader(first);
    if (header.id !== id)
      throw failure(`error: invalid value due to unexpected Page id: ${first.readBigUInt64LE()} != ${id}`);
    return header.overflow === 0 ? first : this.run(id, header.overflow + 1);
  }

  private run(id: number, pages: number): Buffer {
    const { pageSize } = this.meta;
    if ((id + pages) * pageSize > this.file.size()) throw failure("EOF");
    const bytes = alignedBuffer(pages * pageSize);
    this.file.readSync(bytes, id * pageSize);
    return bytes;
  }
}
