/** One committed state of a database, as far as the tree of a meta page leads to it. */
import { Page, PAGE_HEADER_BYTES, readPageHeader } from "../../../etcd/bbolt/page.ts";
import { mainOf, isRevision, subOf } from "../../../etcd/mvcc/revision.ts";
import {
  bucketRoots,
  checkpoint,
  type EtcdMetadata,
  type KeyRange,
  type PageFile,
  readMetadata,
  type Task,
  TreeWalk,
} from "../../etcd-files/index.ts";
import { ALL_REVISIONS, FIRST_WRITE, type Ranges, type RevisionRange, union } from "../ranges.ts";
import { type Buckets, readBuckets } from "./buckets.ts";
import { type Slice, sliceOf, validRecords } from "./slices.ts";

const ZERO_SECTOR = Buffer.alloc(512);
const PAGES_SEARCHED = 1024;

export interface Tree {
  readonly buckets: Buckets;
  readonly metadata: EtcdMetadata;
  /** the last Raft entry that it contains; undefined if that is not known */
  readonly index: number | undefined;
  /** Records up to `compacted` may have been removed. Up to `finished`, each key has at most one. */
  readonly compacted: number;
  readonly finished: number;
  readonly slices: readonly Slice[];
  /** the revisions of which records may be missing */
  readonly lost: Ranges;
  /** One of its pages has older content, so others may too. Zeros and a cut-off end do not count. */
  readonly hasStalePages: boolean;
}

export const lastRecordOf = ({ slices }: Pick<Tree, "slices">): number =>
  slices.reduce((last, { to }) => Math.max(last, to), 1);

export const revisionOf = (tree: Tree): number => Math.max(lastRecordOf(tree), tree.compacted);

/** For a tree whose index belongs to the log before a restore. */
export const withoutIndex = (tree: Tree): Tree => ({
  ...tree,
  index: 0,
  metadata: { ...tree.metadata, appliedIndex: 0, appliedTerm: 0 },
});

/** A tree with these buckets, whose records are all lost. */
export function withoutRecords(buckets: Buckets): Tree {
  const metadata = readMetadata(buckets.entries, () => undefined);
  const finished = buckets.entries.get("meta")?.get("finishedCompactRev");
  return {
    buckets,
    metadata,
    index: buckets.damaged.has("meta") || metadata.appliedIndex === 0 ? undefined : metadata.appliedIndex,
    compacted: metadata.compactRevision,
    finished: finished === undefined ? 0 : mainOf(finished),
    slices: [],
    lost: [ALL_REVISIONS],
    hasStalePages: false,
  };
}

/** @param root the page with the list of buckets @returns undefined if that list does not have the bucket `key` */
export async function readTree(file: PageFile, root: number, task: Task): Promise<Tree | undefined> {
  const walk = new TreeWalk(file);
  const roots = bucketRoots(walk, root);
  const keyRoot = roots.get("key");
  if (keyRoot === undefined) return undefined;
  const buckets = readBuckets(walk, roots);
  const slices: Slice[] = [];
  const lost: RevisionRange[] = [];
  let hasStalePages = false;
  for (const { page, range } of walk.leaves("key", keyRoot)) {
    const records = validRecords(page, file.pageSize);
    // bbolt stores a page's first key in its parent, and an empty bucket inline. Anything else is a stale page.
    const isCurrent = page.count === 0 ? range === undefined : (range?.from?.equals(page.keyAt(0)) ?? true);
    if (!isCurrent || records.length < page.count) lost.push(range === undefined ? ALL_REVISIONS : revisionsIn(range));
    else if (page.count > 0) slices.push(sliceOf(file, records, false));
    hasStalePages ||= !isCurrent || (records.length < page.count && !hasZeroSector(page.pairBytes()));
    const pause = checkpoint(task, "reading", walk.pagesInUse * file.pageSize, file.bytes);
    if (pause !== undefined) await pause;
  }
  for (const gap of walk.gaps) if (gap.bucket === "key") lost.push(revisionsIn(gap));
  hasStalePages ||= walk.gaps.some(({ missing, offset }) => !missing && isStalePage(file, offset));
  return { ...withoutRecords(buckets), slices, lost: union(lost), hasStalePages };
}

/** For a page that does not fit into its tree. */
export function isStalePage(file: PageFile, offset: number): boolean {
  const page = file.page(Math.floor(offset / file.pageSize));
  if (page instanceof Page) return true;
  const first = file.read(offset, file.pageSize);
  if (page.missing || first.length < file.pageSize || first.subarray(0, PAGE_HEADER_BYTES).every((byte) => byte === 0))
    return false;
  const { id, overflow } = readPageHeader(first);
  // With its own header, it has lost a later part: a sector of zeros before the padding, or else a stale overflow page.
  if (id * file.pageSize !== offset) return true;
  const bytes = file.read(offset, Math.min(overflow + 1, PAGES_SEARCHED) * file.pageSize);
  return (
    overflow > 0 &&
    !hasZeroSector(
      bytes.subarray(
        0,
        bytes.findLastIndex((byte) => byte !== 0),
      ),
    )
  );
}

const hasZeroSector = (bytes: Buffer): boolean => bytes.includes(ZERO_SECTOR);

function revisionsIn({ from, to }: KeyRange): RevisionRange {
  return {
    from: from !== undefined && isRevision(from) ? mainOf(from) : FIRST_WRITE,
    to: to !== undefined && isRevision(to) ? mainOf(to) - (subOf(to) === 0 ? 1 : 0) : Infinity,
  };
}
