/** Fills a tree's gaps: exactly from other trees, and as far as possible from loose pages. */
import { encodeRevision } from "../../../etcd/mvcc/revision.ts";
import { complement, type Ranges, within } from "../ranges.ts";
import { type AuditedTree, flawsOf } from "./audit.ts";
import type { LoosePages } from "./loose-pages.ts";
import { areCompactedAlike } from "./peer-check.ts";
import { inOrder } from "./slices.ts";
import { lastRecordOf, revisionOf, type Tree } from "./tree.ts";

/** The revisions among `wanted` for which `donor` has exactly the records that `tree` should have. */
export function offeredBy(donor: AuditedTree, tree: Tree, wanted: Ranges): Ranges {
  const from = areCompactedAlike(tree, donor) ? 0 : Math.max(tree.compacted, donor.compacted) + 1;
  const isAhead = (donor.index ?? Infinity) > (tree.index ?? Infinity);
  const to = Math.min(lastRecordOf(donor), isAhead ? lastRecordOf(tree) : Infinity);
  const isLevel = donor.index !== undefined && donor.index === tree.index && to >= lastRecordOf(tree);
  return within(within(wanted, [{ from, to: isLevel ? Infinity : to }]), complement(flawsOf(donor)));
}

/**
 * Takes the whole compacted history from a donor that has it, but was compacted less. etcd then finishes the tree's
 * compaction on those records. @returns undefined if the donor cannot do that
 */
export function withHistoryOf(donor: AuditedTree, tree: Tree): Tree | undefined {
  const history = [{ from: 0, to: tree.compacted }];
  const meta = new Map(tree.buckets.entries.get("meta"));
  if (donor.compacted >= tree.compacted || lastRecordOf(donor) < tree.compacted) return undefined;
  if (within(flawsOf(donor), history).length > 0 || tree.buckets.damaged.has("meta")) return undefined;
  meta.set("scheduledCompactRev", encodeRevision(tree.compacted, 0));
  if (donor.finished > 0) meta.set("finishedCompactRev", encodeRevision(donor.finished, 0));
  else meta.delete("finishedCompactRev");
  const buckets = { ...tree.buckets, entries: new Map(tree.buckets.entries).set("meta", meta) };
  return { ...withRecordsOf(donor, tree, history), buckets, finished: donor.finished };
}

export function withRecordsOf(donor: Tree, tree: Tree, revisions: Ranges): Tree {
  const others = complement(revisions);
  const slices = inOrder([...within(tree.slices, others), ...within(donor.slices, revisions)]);
  return { ...tree, slices, lost: within(tree.lost, others) };
}

/** The tree's own leaves in its lost ranges may be stale, so they count as loose too. */
export function withLoosePages(tree: Tree, pages: LoosePages): Tree {
  const found = within(pages.slices, tree.lost);
  let own = within(tree.slices, complement(tree.lost));
  const compacted = Math.max(tree.compacted, pages.compacted);
  // Pages of a later compaction lack the deletions of keys that the tree's older leaves still have. That
  // includes a compaction that the tree has only begun.
  if (compacted > tree.finished && tree.lost[0]!.from <= compacted)
    own = own.map((slice) => ({ ...slice, loose: true }));
  const slices = inOrder([...own, ...found]);
  // A compaction beyond the tree's revision has also removed values that were still current at that revision.
  const areTooNew = Math.max(pages.compacted, pages.fallback.compacted) > revisionOf({ ...tree, slices });
  return { ...tree, compacted, slices, lost: areTooNew ? tree.lost : within(tree.lost, complement(pages.covered)) };
}
