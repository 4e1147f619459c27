/** Validates a stored freelist. etcd stores none on Linux, but a database that another tool has written may have one. */
import { PAGE_HEADER_BYTES, pageFlags, readPageHeader } from "../../etcd/bbolt/page.ts";
import type { PageFile } from "./page-file.ts";
import type { TreeWalk } from "./tree-walk.ts";

/** With this count in the header, the first element is the real count. */
const LONG_COUNT = 0xffff;

/** @param walk has walked all buckets @returns what is wrong with it, or "" */
export function freelistProblem(file: PageFile, walk: TreeWalk): string {
  const id = file.meta?.freelist;
  if (id === undefined || id >= file.pages) return "";
  const header = readPageHeader(file.read(id * file.pageSize, PAGE_HEADER_BYTES));
  if (header.id !== id || header.flags !== pageFlags.freelist || id + header.overflow >= file.pages)
    return `the freelist page ${id} does not have a valid header`;
  const list = file.read(id * file.pageSize, (header.overflow + 1) * file.pageSize).subarray(PAGE_HEADER_BYTES);
  const element = (index: number): number => Number(list.readBigUInt64LE(index * 8));
  const [first, count] = header.count === LONG_COUNT ? [1, element(0)] : [0, header.count];
  if ((first + count) * 8 > list.length) return `the freelist page ${id} has more elements than fit`;
  for (let index = first; index < first + count; index++) {
    const page = element(index);
    if (page < 2 || page >= file.meta!.hwm || walk.hasReached(page))
      return `the freelist lists page ${page}, which is in use or out of bounds`;
  }
  return "";
}
