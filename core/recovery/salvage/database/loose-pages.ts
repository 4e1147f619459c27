/** Looks at every page of a file, for the leaves that no tree leads to. Free pages keep their content until reused. */
import { BUCKET_FLAG, Page } from "../../../etcd/bbolt/page.ts";
import {
  checkpoint,
  encodingOf,
  isKubernetesEncoding,
  type PageFile,
  type Task,
  type TreeRoot,
  treeRootOf,
  TreeWalk,
} from "../../etcd-files/index.ts";
import { complement, only, type Ranges, type RevisionRange, union, within } from "../ranges.ts";
import { NO_BUCKETS, OTHER_BUCKETS, readBuckets } from "./buckets.ts";
import { inOrder, type LeafRecord, type Slice, sliceOf, validRecords } from "./slices.ts";
import { type Tree, withoutRecords } from "./tree.ts";

export interface LoosePages {
  readonly slices: readonly Slice[];
  /** the revisions of which these leaves have every record that was not compacted */
  readonly covered: Ranges;
  /** the highest revision that a leaf shows to be compacted */
  readonly compacted: number;
  /** from the newest list of buckets that was found, which may be outdated */
  readonly fallback: Tree;
  /** the page of that list */
  readonly root: number | undefined;
}

export async function readLoosePages(file: PageFile, task: Task): Promise<LoosePages> {
  const slices: Slice[] = [];
  const coverage = new Coverage();
  let newest = withoutRecords(NO_BUCKETS);
  let root: number | undefined;
  const add = (page: Page): void => {
    const records = validRecords(page, file.pageSize);
    if (records.length === 0) return;
    slices.push(sliceOf(file, records, true));
    coverage.add(records, records.length === page.count);
  };
  for await (const page of allLeaves(file, task)) {
    if (page.flagsAt(0) !== BUCKET_FLAG) {
      add(page);
      continue;
    }
    const [walk, roots] = [new TreeWalk(file), rootsIn(page)];
    const tree = withoutRecords(readBuckets(walk, roots));
    if ((tree.metadata.appliedIndex - newest.metadata.appliedIndex || tree.finished - newest.finished) > 0)
      [newest, root] = [tree, page.id];
    const keys = roots.get("key");
    if (keys !== undefined && "inline" in keys) for (const leaf of walk.leaves("key", keys)) add(leaf.page);
  }
  const fallback = withoutRecords({ ...newest.buckets, damaged: OTHER_BUCKETS });
  return { slices: inOrder(slices), covered: coverage.ranges(), compacted: coverage.compacted, fallback, root };
}

/** Every valid leaf that is not empty. Each is valid until the file's next page is read. */
export async function* allLeaves(file: PageFile, task: Task): AsyncGenerator<Page> {
  for (let id = 2; id < file.pages; id++) {
    const pause = checkpoint(task, "reading", id * file.pageSize, file.bytes);
    if (pause !== undefined) await pause;
    const page = file.page(id);
    if (page instanceof Page && page.leaf && page.count > 0) yield page;
  }
}

function rootsIn(page: Page): Map<string, TreeRoot> {
  const positions = Array.from({ length: page.count }, (_, at) => at);
  return new Map(positions.map((at) => [page.keyAt(at).toString("latin1"), treeRootOf(page.valueAt(at), 0)]));
}

function isOfKubernetes({ pair }: LeafRecord): boolean {
  const encoding = encodingOf(pair.value);
  if (isKubernetesEncoding(encoding)) return true;
  return encoding !== "other" && pair.key.toString("latin1").startsWith("/registry/");
}

/** A revision at the edge of a leaf may have more records in the neighboring leaf, which may be lost. */
class Coverage {
  compacted = 0;
  private readonly inner: RevisionRange[] = [];
  /** revisions that end a leaf with their first record, a put of Kubernetes */
  private readonly lastPuts: RevisionRange[] = [];
  private readonly withSeveralRecords: RevisionRange[] = [];
  /** Kubernetes never writes two keys in a transaction. */
  private writesSeveralKeys = false;

  add(records: readonly LeafRecord[], isWholeLeaf: boolean): void {
    const [first, last] = [records[0]!, records.at(-1)!];
    this.inner.push({ from: first.revision + Math.min(1, first.sub), to: last.revision - 1 });
    if (isWholeLeaf && last.sub === 0 && isOfKubernetes(last)) this.lastPuts.push(only(last.revision));
    if (first.sub > 0) this.withSeveralRecords.push(only(first.revision));
    for (const [at, { revision, sub, deleted }] of records.entries()) {
      const before = records[at - 1];
      if (sub > 0 && (!deleted || (before?.revision === revision && !before.deleted))) this.writesSeveralKeys = true;
      if (revision > (before?.revision ?? revision) + 1) this.compacted = Math.max(this.compacted, revision - 1);
    }
  }

  ranges(): Ranges {
    const edges = this.writesSeveralKeys ? [] : within(this.lastPuts, complement(union(this.withSeveralRecords)));
    return union([...this.inner, ...edges]);
  }
}
