/** Fills a tree's gaps: exactly from other trees, and as far as possible from loose pages. */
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
