/** Walks the trees of a bbolt file. Unlike etcd's reader, it notes a page that cannot be read and goes on. */
import { compareRanges } from "../../../etcd/bbolt/bytes.ts";
import { alignedCopy, Page, PAGE_HEADER_BYTES } from "../../../etcd/bbolt/page.ts";
import { type PageFile, type PageProblem, validated } from "./page-file.ts";

/** The root page and the sequence number, which begin a bucket's value. */
const BUCKET_HEADER_BYTES = 16;

/** Where a bucket's tree is: at a page, or inside the bucket's own value. */
export type TreeRoot = { readonly page: number } | { readonly inline: Buffer; readonly offset: number };

export interface Leaf {
  /** valid only until the walk continues */
  readonly page: Page;
  /** of the page in the file */
  readonly offset: number;
  /** the keys that its parent gives it */
  readonly range?: KeyRange;
}

/** Keys from `from` up to but not including `to`. Undefined: no bound. */
export interface KeyRange {
  readonly from: Buffer | undefined;
  readonly to: Buffer | undefined;
}

/** A part of a tree that cannot be read. */
export interface Gap extends KeyRange, PageProblem {
  readonly bucket: string;
  readonly offset: number;
}

/** @param offset of the value in the file */
export function treeRootOf(value: Buffer, offset: number): TreeRoot {
  const page = value.length < BUCKET_HEADER_BYTES ? 0 : Number(value.readBigUInt64LE(0));
  if (page !== 0) return { page };
  return { inline: alignedCopy(value.subarray(BUCKET_HEADER_BYTES)), offset: offset + BUCKET_HEADER_BYTES };
}

function isKeyInRange(page: Page, index: number, range: KeyRange): boolean {
  const start = page.keyStartAt(index);
  return isInRange(page.data, range, start, start + page.keySizeAt(index));
}

/** @param key or a larger buffer, with the key's offsets in it */
export function isInRange(key: Buffer, { from, to }: KeyRange, start = 0, end = key.length): boolean {
  return (
    (from === undefined || compareRanges(key, start, end, from, 0, from.length) >= 0) &&
    (to === undefined || compareRanges(key, start, end, to, 0, to.length) < 0)
  );
}

export class TreeWalk {
  readonly gaps: Gap[] = [];
  /** the number of pages that were read */
  pagesInUse = 0;
  private readonly reached: Uint8Array;

  constructor(private readonly file: PageFile) {
    this.reached = new Uint8Array(file.pages);
  }

  hasReached(page: number): boolean {
    return this.reached[page] === 1;
  }

  /** The leaves of one bucket, in key order. */
  *leaves(bucket: string, root: TreeRoot): Generator<Leaf> {
    const all = { from: undefined, to: undefined };
    if ("inline" in root) {
      const { inline, offset } = root;
      const page = inline.length < PAGE_HEADER_BYTES ? undefined : validated(inline, 0, offset);
      if (page instanceof Page && page.leaf) yield { page, offset };
      else this.gaps.push({ ...all, bucket, offset, problem: "its inline page is not valid", missing: false });
      return;
    }
    const stack: (KeyRange & { readonly id: number })[] = [{ ...all, id: root.page }];
    for (let next = stack.pop(); next !== undefined; next = stack.pop()) {
      const { id, from, to } = next;
      const offset = id * this.file.pageSize;
      const page = this.visit(id, next);
      if (!(page instanceof Page)) this.gaps.push({ bucket, offset, from, to, ...page });
      else if (page.leaf) yield { page, offset, range: next };
      else {
        // A copy, because the next page is read into the same buffer.
        const branch = new Page(id, false, page.count, page.overflow, alignedCopy(page.data));
        for (let index = branch.count - 1, end = to; index >= 0; index--) {
          const start = index === 0 ? from : branch.keyAt(index);
          stack.push({ id: branch.pgidAt(index), from: start, to: end });
          end = start;
        }
      }
    }
  }

  private visit(id: number, range: KeyRange): Page | PageProblem {
    const corrupt = (problem: string): PageProblem => ({ problem, missing: false });
    if (id < 2 || id >= (this.file.meta?.hwm ?? this.file.pages))
      return corrupt(`a reference to page ${id} is out of bounds`);
    const page = this.file.page(id);
    if (!(page instanceof Page)) return page;
    const end = id + page.overflow + 1;
    for (let one = id; one < end; one++) if (this.hasReached(one)) return corrupt(`page ${one} is referenced twice`);
    if (page.count > 0 && !(isKeyInRange(page, 0, range) && isKeyInRange(page, page.count - 1, range)))
      return corrupt(`the keys of page ${id} are outside the range that its parent gives it`);
    this.reached.fill(1, id, end);
    this.pagesInUse += end - id;
    return page;
  }
}
