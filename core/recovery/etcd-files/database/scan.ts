/** Reads a whole database once: validates every page and record, and indexes the records. */
import { isDatabaseSize } from "../../../base/platform/snapshot-digest.ts";
import { KeyValue } from "../../../base/proto/gen/mvccpb.ts";
import { formatCount } from "../../../base/text/numbers.ts";
import { BUCKET_FLAG } from "../../../etcd/bbolt/page.ts";
import { isRevision, mainOf, subOf } from "../../../etcd/mvcc/revision.ts";
import { BackupError } from "../backup-error.ts";
import { checkpoint, type Task } from "../task.ts";
import { freelistProblem } from "./freelist.ts";
import { type BucketEntries, type EtcdMetadata, readMetadata } from "./metadata.ts";
import type { PageFile } from "./page-file.ts";
import { isRevisionBump, readRecord } from "./read-record.ts";
import { RecordIndex } from "./record-index.ts";
import { salvageRecords } from "./salvage.ts";
import { type Gap, type KeyRange, type TreeRoot, treeRootOf, TreeWalk } from "./tree-walk.ts";

const ROOT = "(root)";

export interface DatabaseDamage {
  /**
   * record: etcd's own record cannot be decoded, although its page is valid. inconsistent: it decodes, so etcd starts on
   * it, but its content is wrong.
   */
  readonly kind: "truncated" | "length" | "meta" | "page" | "freelist" | "record" | "inconsistent";
  /** in the unpacked database */
  readonly offset: number;
  /** what is wrong, and which revisions it affects */
  readonly text: string;
}

export interface Scan {
  readonly records: RecordIndex;
  /** the bytes of the keys that `StoredRecord.key` may have escaped; salvaged records have none */
  readonly escapedKeys: ReadonlyMap<string, Buffer>;
  readonly metadata: EtcdMetadata;
  readonly revision: number;
  /** Pages beyond the end of a truncated file are not listed one by one. */
  readonly damage: readonly DatabaseDamage[];
  /** whether a page that a tree uses is corrupt, or beyond the end of the file */
  readonly lacksPages: boolean;
  /** how many of the records were found outside the tree; see salvage.ts */
  readonly salvaged: number;
  /** the pages that the trees use, and those of the `key` bucket among them */
  readonly inUseBytes: number;
  readonly keyBucketBytes: number;
  /** 0 if the leases are few enough to be stored with the list of buckets */
  readonly leaseBucketBytes: number;
  /** the keys of the bucket of leases, which are their IDs as 8 bytes in Latin-1 */
  readonly leaseKeys: readonly string[];
}

/** @throws BackupError if it is a bbolt database of another program */
export async function scanDatabase(file: PageFile, task: Task): Promise<Scan> {
  const { meta, pageSize } = file;
  const damage = fileDamage(file);
  const walk = new TreeWalk(file);
  const roots = meta === undefined ? new Map<string, TreeRoot>() : bucketRoots(walk, meta.root);
  const keyRoot = roots.get("key");
  if (keyRoot === undefined && meta !== undefined && walk.gaps.length === 0 && !roots.has("members"))
    throw new BackupError("unsupported", 'it is a bbolt database, but not one of etcd: it has no bucket "key"');

  const buckets = new Map<string, BucketEntries>();
  let leasePages = 0;
  for (const [name, root] of roots) {
    const pagesBefore = walk.pagesInUse;
    if (name !== "key") buckets.set(name, bucketEntries(walk, name, root));
    if (name === "lease") leasePages = walk.pagesInUse - pagesBefore;
  }
  const metadata = readMetadata(buckets, (kind, text) => damage.push({ kind, offset: 0, text }));

  const records = new RecordIndex();
  const escapedKeys = new Map<string, Buffer>();
  let bumpedRevision = 0;
  const otherPages = walk.pagesInUse;
  for (const leaf of keyRoot === undefined ? [] : walk.leaves("key", keyRoot)) {
    for (let index = 0; index < leaf.page.count; index++) {
      const record = readRecord(leaf, index);
      const start = leaf.page.keyStartAt(index);
      if (!("kind" in record)) {
        records.add(record, subOf(leaf.page.data, start));
        if (record.key.includes("\\x"))
          escapedKeys.set(record.key, Buffer.from(KeyValue.decode(leaf.page.valueAt(index)).key));
      } else if (isRevisionBump(leaf, index)) bumpedRevision = mainOf(leaf.page.data, start);
      else damage.push({ ...record, offset: leaf.offset + start });
    }
    const pause = checkpoint(task, "reading", walk.pagesInUse * pageSize, file.bytes);
    if (pause !== undefined) await pause;
  }

  for (const gap of walk.gaps) if (!gap.missing) damage.push({ kind: "page", offset: gap.offset, text: gapText(gap) });
  if (keyRoot === undefined && damage.length === 0)
    damage.push({ kind: "page", offset: meta!.root * pageSize, text: 'the bucket "key" is missing' });
  const freelist = freelistProblem(file, walk);
  if (freelist !== undefined) damage.push({ ...freelist, offset: meta!.freelist! * pageSize });
  const lost: readonly KeyRange[] =
    keyRoot === undefined ? [{ from: undefined, to: undefined }] : walk.gaps.filter(({ bucket }) => bucket === "key");
  const salvaged = lost.length === 0 ? 0 : await salvageRecords(file, walk, lost, records, task);
  records.link(salvaged === 0);
  return {
    records,
    escapedKeys,
    metadata,
    revision: Math.max(1, records.lastRevision, bumpedRevision, metadata.compactRevision),
    damage,
    lacksPages: walk.gaps.length > 0,
    salvaged,
    inUseBytes: (walk.pagesInUse + 2) * pageSize,
    keyBucketBytes: (walk.pagesInUse - otherPages) * pageSize,
    leaseBucketBytes: leasePages * pageSize,
    leaseKeys: [...(buckets.get("lease")?.keys() ?? [])],
  };
}

function fileDamage({ bytes, meta, pageSize, invalidMetaPages }: PageFile): DatabaseDamage[] {
  const damage = invalidMetaPages.map((page): DatabaseDamage => ({
    kind: "meta",
    offset: page * pageSize,
    text: `meta page ${page} is not valid`,
  }));
  const needed = (meta?.hwm ?? 0) * pageSize;
  const length = `the database is ${formatCount(bytes)} bytes long`;
  if (bytes < needed)
    damage.push({ kind: "truncated", offset: bytes, text: `${length}, but should have ${formatCount(needed)}` });
  else if (!isDatabaseSize(bytes))
    damage.push({ kind: "length", offset: needed, text: `${length}: its digest is cut off, or data was appended` });
  return damage;
}

export function bucketRoots(walk: TreeWalk, root: number): Map<string, TreeRoot> {
  const roots = new Map<string, TreeRoot>();
  for (const { page, offset } of walk.leaves(ROOT, { page: root })) {
    for (let index = 0; index < page.count; index++) {
      if (page.flagsAt(index) !== BUCKET_FLAG) continue;
      const valueOffset = offset + page.keyStartAt(index) + page.keySizeAt(index);
      roots.set(page.keyAt(index).toString("latin1"), treeRootOf(page.valueAt(index), valueOffset));
    }
  }
  return roots;
}

export function bucketEntries(walk: TreeWalk, name: string, root: TreeRoot): BucketEntries {
  const entries = new Map<string, Buffer>();
  for (const { page } of walk.leaves(name, root))
    for (let index = 0; index < page.count; index++)
      entries.set(page.keyAt(index).toString("latin1"), Buffer.from(page.valueAt(index)));
  return entries;
}

function gapText({ bucket, problem, from, to }: Gap): string {
  if (bucket === ROOT) return `${problem}; it holds the list of buckets`;
  if (bucket !== "key") return `${problem}; it belongs to the bucket "${bucket}"`;
  const revision = (key: Buffer | undefined, otherwise: string): string =>
    key !== undefined && isRevision(key) ? String(mainOf(key)) : otherwise;
  return `${problem}; it holds revisions from ${revision(from, "the first")} to ${revision(to, "the last")}`;
}
