/** A bbolt file that is opened read-only and without a lock, and that may be corrupt or cut off anywhere. */
import { closeSync, fstatSync, openSync, readSync } from "node:fs";
import { alignedBuffer } from "../../../etcd/bbolt/bytes.ts";
import { BboltError } from "../../../etcd/bbolt/errors.ts";
import { decodeMetaPage, isBadMeta, type Meta, META_BYTES } from "../../../etcd/bbolt/meta.ts";
import { openPage, type Page, PAGE_HEADER_BYTES, readPageHeader } from "../../../etcd/bbolt/page.ts";

const USUAL_PAGE_BYTES = 4096;
const READ_AHEAD_BYTES = 128 * 1024;
/** Far above any value that etcd is configured to accept. A corrupt header must not make us allocate gigabytes. */
const PAGE_BYTES_MAX = 256 * 1024 * 1024;

/** Why a page cannot be used. */
export interface PageProblem {
  readonly problem: string;
  /** whether it is beyond the end of the file */
  readonly missing: boolean;
}

export class PageFile {
  readonly fd: number;
  readonly bytes: number;
  /** the current meta page; undefined if neither is valid */
  readonly meta: Meta | undefined;
  /** the numbers of the meta pages that are not valid */
  readonly invalidMetaPages: readonly number[];
  readonly pageSize: number;
  private readonly modifiedMs: number;
  /** holds the file's bytes from `windowStart` to `windowEnd` */
  private window = alignedBuffer(READ_AHEAD_BYTES);
  private windowStart = 0;
  private windowEnd = 0;
  /** of the page that was read last */
  private lastEnd = 0;
  private valuePage: { offset: number; bytes: number; readonly data: Buffer } | undefined;

  constructor(path: string) {
    this.fd = openSync(path, "r");
    try {
      ({ size: this.bytes, mtimeMs: this.modifiedMs } = fstatSync(this.fd));
      const first = this.metaAt(0);
      const sizes = first === undefined ? Array.from({ length: 15 }, (_, shift) => 1024 << shift) : [first.pageSize];
      const second = sizes.map((size) => this.metaAt(size)).find((meta, at) => meta?.pageSize === sizes[at]);
      this.meta = first === undefined || (second !== undefined && second.txid > first.txid) ? second : first;
      this.invalidMetaPages = [first, second].flatMap((meta, page) => (meta === undefined ? page : []));
      this.pageSize = this.meta?.pageSize ?? USUAL_PAGE_BYTES;
    } catch (error) {
      this.close();
      throw error;
    }
  }

  /** The number of whole pages in the file. */
  get pages(): number {
    return Math.floor(this.bytes / this.pageSize);
  }

  /** Whether another process has written to the file since it was opened. */
  hasChanged(): boolean {
    const { size, mtimeMs } = fstatSync(this.fd);
    return size !== this.bytes || mtimeMs !== this.modifiedMs;
  }

  /** A new buffer, which is shorter than `length` at the end of the file. */
  read(offset: number, length: number): Buffer {
    const buffer = Buffer.allocUnsafe(length);
    return buffer.subarray(0, readSync(this.fd, buffer, 0, length, offset));
  }

  /** As `read`. Small values of consecutive revisions share a page, so the last such page is kept. */
  readValue(offset: number, length: number): Buffer {
    const start = offset % this.pageSize;
    if (start + length > this.pageSize) return this.read(offset, length);
    const page = (this.valuePage ??= { offset: -1, bytes: 0, data: Buffer.alloc(this.pageSize) });
    if (page.offset !== offset - start) {
      page.bytes = readSync(this.fd, page.data, 0, this.pageSize, offset - start);
      page.offset = offset - start;
    }
    const value = Buffer.allocUnsafe(Math.max(0, Math.min(length, page.bytes - start)));
    page.data.copy(value, 0, start);
    return value;
  }

  /** A branch or leaf page. Its data is valid only until the next call. */
  page(id: number): Page | PageProblem {
    const { pageSize } = this;
    if (id >= this.pages) return { problem: `page ${id} is beyond the end of the file`, missing: true };
    const offset = id * pageSize;
    const at = this.load(offset, pageSize);
    const header = readPageHeader(this.window, at);
    if (header.id !== id) return { problem: `page ${id} does not have a valid header`, missing: false };
    const bytes = (header.overflow + 1) * pageSize;
    if (id + header.overflow >= Math.max(this.pages, this.meta?.hwm ?? 0) || bytes > PAGE_BYTES_MAX)
      return { problem: `page ${id} claims ${header.overflow} overflow pages`, missing: false };
    if (id + header.overflow >= this.pages)
      return { problem: `page ${id} extends beyond the end of the file`, missing: true };
    const start = this.load(offset, bytes);
    this.lastEnd = offset + bytes;
    return validated(this.window.subarray(start, start + bytes), id, offset);
  }

  close(): void {
    closeSync(this.fd);
  }

  /** Reads ahead while pages follow each other, as they do after a defragmentation. @returns the position in `window` */
  private load(offset: number, bytes: number): number {
    if (offset >= this.windowStart && offset + bytes <= this.windowEnd) return offset - this.windowStart;
    const length = Math.max(bytes, offset === this.lastEnd ? READ_AHEAD_BYTES : 0);
    if (length > this.window.length) this.window = alignedBuffer(length);
    this.windowStart = offset;
    this.windowEnd = offset + readSync(this.fd, this.window, 0, length, offset);
    return 0;
  }

  private metaAt(offset: number): Meta | undefined {
    const meta = decodeMetaPage(this.read(offset, PAGE_HEADER_BYTES + META_BYTES));
    return isBadMeta(meta) ? undefined : meta;
  }
}

/** @param id 0 for the page inside an inline bucket */
export function validated(data: Buffer, id: number, offset: number): Page | PageProblem {
  try {
    return openPage(data, id, { path: "", offset });
  } catch (error) {
    if (!(error instanceof BboltError)) throw error;
    return { problem: error.message.replace(/^ at offset \d+: /, ""), missing: false };
  }
}
