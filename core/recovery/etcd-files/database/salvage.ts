/**
 * Recovers records that the tree no longer leads to, by looking at every page of the file. A file that is cut off has
 * usually lost its root, but not most of its leaves.
 *
 * Free pages hold earlier copies of leaves. A record never changes, so such a copy is correct, but it may be a record
 * that a compaction has since removed. That is why only the gaps are filled.
 */
import { Page } from "../../../etcd/bbolt/page.ts";
import { subOf } from "../../../etcd/mvcc/revision.ts";
import { checkpoint, type Task } from "../task.ts";
import type { PageFile } from "./page-file.ts";
import { readRecord } from "./read-record.ts";
import type { RecordIndex } from "./record-index.ts";
import { isInRange, type KeyRange, type TreeWalk } from "./tree-walk.ts";

/**
 * @param gaps in key order, not overlapping
 * @returns the number of records that were added to the index
 */
export async function salvageRecords(
  file: PageFile,
  walk: TreeWalk,
  gaps: readonly KeyRange[],
  records: RecordIndex,
  task: Task,
): Promise<number> {
  const found = new Set<string>();
  for (let id = 2; id < file.pages; id++) {
    if (walk.hasReached(id)) continue;
    await checkpoint(task, "reading", id * file.pageSize, file.bytes);
    const page = file.page(id);
    if (!(page instanceof Page) || !page.leaf) continue;
    for (let index = 0; index < page.count; index++) {
      const revision = page.keyAt(index);
      if (!isInGap(revision, gaps) || found.has(revision.toString("latin1"))) continue;
      const record = readRecord({ page, offset: id * file.pageSize }, index);
      if ("kind" in record) continue;
      found.add(revision.toString("latin1"));
      records.add(record, subOf(revision));
    }
  }
  return found.size;
}

function isInGap(key: Buffer, gaps: readonly KeyRange[]): boolean {
  let [low, high] = [0, gaps.length - 1];
  while (low < high) {
    const middle = (low + high) >> 1;
    const { to } = gaps[middle]!;
    if (to !== undefined && key.compare(to) >= 0) low = middle + 1;
    else high = middle;
  }
  return isInRange(key, gaps[low]!);
}
