/** Validates a stored freelist. etcd stores none on Linux, but a database that another tool has written may have one. */
import { plural } from "../../../base/text/numbers.ts";
import { PAGE_HEADER_BYTES, pageFlags, readPageHeader } from "../../../etcd/bbolt/page.ts";
import type { PageFile } from "./page-file.ts";
import type { TreeWalk } from "./tree-walk.ts";

/** With this count in the header, the first element is the real count. */
const LONG_COUNT = 0xffff;

interface Problem {
  /** as in `DatabaseDamage` */
  readonly kind: "freelist" | "inconsistent";
  readonly text: string;
}

const corrupt = (text: string): Problem => ({ kind: "freelist", text });

/** @param walk has walked all buckets */
export function freelistProblem(file: PageFile, walk: TreeWalk): Problem | undefined {
  const id = file.meta?.freelist;
  if (id === undefined || id >= file.pages) return undefined;
  const header = readPageHeader(file.read(id * file.pageSize, PAGE_HEADER_BYTES));
  if (header.id !== id || header.flags !== pageFlags.freelist || id + header.overflow >= file.pages)
    return corrupt(`the freelist page ${id} does not have a valid header`);
  const list = file.read(id * file.pageSize, (header.overflow + 1) * file.pageSize).subarray(PAGE_HEADER_BYTES);
  const element = (index: number): number => Number(list.readBigUInt64LE(index * 8));
  const [first, count] = header.count === LONG_COUNT ? [1, element(0)] : [0, header.count];
  if ((first + count) * 8 > list.length) return corrupt(`the freelist page ${id} has more elements than fit`);
  const listed = new Uint8Array(file.pages);
  for (let index = first; index < first + count; index++) {
    const page = element(index);
    const isOwn = page >= id && page <= id + header.overflow;
    if (page < 2 || page >= file.meta!.hwm || isOwn || walk.hasReached(page))
      return corrupt(`the freelist lists page ${page}, which is in use or out of bounds`);
    if (listed[page] === 1) return corrupt(`the freelist lists page ${page} twice`);
    listed[page] = 1;
  }
  const leaked = file.meta!.hwm - 2 - walk.pagesInUse - (header.overflow + 1) - count;
  if (leaked <= 0 || walk.gaps.length > 0) return undefined;
  const text = `the freelist lacks ${plural(leaked, "unused page")}, so "snapshot status" fails, but not a restore`;
  return { kind: "inconsistent", text };
}
