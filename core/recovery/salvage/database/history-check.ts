/**
 * Checks what etcd guarantees about its records: revisions after the last compaction have no gaps, each version of a
 * key follows the one before it, and a compaction leaves one record per key. A stale page usually breaks one of these.
 */
import { keyString } from "../../../etcd/mvcc/key-range.ts";
import { FIRST_WRITE, overlaps, type Ranges, type RevisionRange, union } from "../ranges.ts";
import type { LeafRecord, Slice } from "./slices.ts";
import type { Tree } from "./tree.ts";

interface LastRecord {
  revision: number;
  /** 0 after a deletion */
  version: number;
  created: number;
  slice: Slice;
}

export class HistoryCheck {
  /** by key, the revisions whose predecessor is missing */
  readonly breaks = new Map<string, number[]>();
  private readonly keys = new Map<string, LastRecord>();
  private readonly holes: RevisionRange[] = [];
  /** each has a missing record somewhere */
  private readonly incomplete: RevisionRange[] = [];
  private last = { revision: 1, sub: 0 };

  constructor(private readonly tree: Tree) {}

  add(record: LeafRecord, slice: Slice): void {
    if (record.pair.key.length > 0) {
      this.checkSequence(record);
      this.checkVersion(record, slice);
    }
    this.last = record;
  }

  /** The tree's lost revisions, with those that were found here. */
  lost(): Ranges {
    const known = union([...this.tree.lost, ...this.holes]);
    const unexplained = this.incomplete.filter(({ from, to }) => !overlaps(known, from, to));
    // Nothing shows where the stale page begins, so other keys before it may be missing too.
    return union([...known, ...unexplained.map(({ to }) => ({ from: FIRST_WRITE, to }))]);
  }

  private checkSequence({ revision, sub }: LeafRecord): void {
    const { last, tree } = this;
    if (revision <= tree.compacted) return;
    const next = Math.max(last.revision, tree.compacted) + 1;
    if (revision === last.revision ? sub === last.sub + 1 : revision === next && sub === 0) return;
    const to = sub === 0 ? revision - 1 : revision;
    const from = Math.min(next, revision);
    this.holes.push({ from: overlaps(tree.lost, from) ? from : Math.min(last.revision + 1, revision), to });
  }

  private checkVersion({ revision, deleted, pair }: LeafRecord, slice: Slice): void {
    const key = keyString(pair.key);
    const before = this.keys.get(key);
    const { version, createRevision: created } = pair;
    this.keys.set(key, { revision, version, created, slice });
    if (revision < this.tree.finished && !slice.loose) {
      if (deleted) this.holes.push(slice);
      if (before?.slice.loose === false) this.holes.push(before.slice);
    }
    const previous = before?.version ?? 0;
    if (deleted ? previous > 0 : version === previous + 1 && created === (previous > 0 ? before!.created : revision))
      return;
    if (before !== undefined && this.breaks.get(key)?.push(revision) === undefined) this.breaks.set(key, [revision]);
    if (revision > this.tree.compacted)
      this.incomplete.push({
        from: version > 1 ? Math.max(created, before?.revision ?? 0) : (before?.revision ?? 0),
        to: revision,
      });
  }
}
