/** Where a WAL's entries are. Their content stays in the files, because a WAL can have millions. */
import { ConfChange, ConfChangeType, type Entry, EntryType } from "../../base/proto/gen/raftpb.ts";

export interface LogPosition {
  readonly term: number;
  readonly index: number;
}

/** Consecutive entries that were in the member's log together. The lists have one element for each entry. */
export interface EntryRun {
  /** the index of the first entry */
  readonly first: number;
  readonly terms: number[];
  /** positions in `WalScan.segments` */
  readonly segments: number[];
  /** of the entry's record */
  readonly offsets: number[];
  /** A hard state says that the entries up to this index are committed. A later leader may have replaced the others. */
  committed: number;
}

/** Entries were replaced from just after the stored commit index, by a new leader or by --force-new-cluster. */
export interface Overwrite extends LogPosition {
  /** undefined if they are in a damaged or purged part of the WAL */
  readonly dropped: EntryRun | undefined;
  /** set if the first new entry is a removal by --force-new-cluster */
  readonly removedMember: bigint | undefined;
}

export const lastIndexOf = ({ first, terms }: EntryRun): number => first + terms.length - 1;

/** @returns undefined if the run does not have that entry */
export const termAt = ({ first, terms }: EntryRun, index: number): number | undefined => terms[index - first];

/** Follows the records of a WAL in the order of writing. */
export class RunBuilder {
  readonly runs: EntryRun[] = [];
  last: LogPosition = { term: 0, index: 0 };
  readonly overwrites: Overwrite[] = [];
  private run: EntryRun | undefined;

  add(entry: Entry, segment: number, offset: number): void {
    const { term, index } = entry;
    this.noteOverwrite(entry);
    // A new leader replaces uncommitted entries.
    if (index <= this.last.index) this.dropFrom(index);
    if (this.run === undefined || index !== lastIndexOf(this.run) + 1)
      this.runs.push((this.run = { first: index, terms: [], segments: [], offsets: [], committed: 0 }));
    this.run.terms.push(term);
    this.run.segments.push(segment);
    this.run.offsets.push(offset);
    this.last = { term, index };
  }

  /** A commit index beyond the run comes from the leader's snapshot, and says nothing about these entries. */
  commit(index: number): void {
    if (this.run !== undefined && termAt(this.run, index) !== undefined) this.run.committed = index;
  }

  /** The member's own snapshot is of an entry that it has. One from the leader replaces its log. */
  snapshot({ term, index }: LogPosition): void {
    const own = this.run === undefined ? undefined : termAt(this.run, index);
    if (index <= this.last.index && (own ?? term) === term) return;
    this.endRun();
    this.last = { term, index };
  }

  endRun(): void {
    this.run = undefined;
  }

  private noteOverwrite(entry: Entry): void {
    const [{ term, index }, { run }] = [entry, this];
    if (run !== undefined && index > this.last.index) return;
    const removedMember = forcedRemovalOf(entry);
    if (run !== undefined && run.first <= index) {
      // Newer releases cut the log later, after the entries that the database has applied.
      if (run.committed > 0 && index > run.committed + 1) return;
      const [terms, segments, offsets] = [run.terms, run.segments, run.offsets].map((list) =>
        list.slice(index - run.first),
      );
      const dropped = { first: index, terms: terms!, segments: segments!, offsets: offsets!, committed: 0 };
      this.overwrites.push({ term, index, dropped, removedMember });
    } else if (removedMember !== undefined) {
      this.overwrites.push({ term, index, dropped: undefined, removedMember });
      // The damage may hide an earlier removal, which replaced an entry of its own term.
      const previous = this.runs.at(-1);
      if (previous !== undefined) this.dropFrom(Math.max(previous.committed + 1, previous.first));
    }
  }

  private dropFrom(index: number): void {
    while ((this.runs.at(-1)?.first ?? -1) >= index) if (this.runs.pop() === this.run) this.endRun();
    const run = this.runs.at(-1);
    if (run === undefined || lastIndexOf(run) < index) return;
    run.terms.length = run.segments.length = run.offsets.length = index - run.first;
    run.committed = Math.min(run.committed, index - 1);
  }
}

/** A member gives each membership change that it proposes an ID. Those of --force-new-cluster have none. */
export function forcedRemovalOf({ type, data }: Entry): bigint | undefined {
  if (type !== EntryType.EntryConfChange || data === undefined) return undefined;
  const change = ConfChange.decode(data);
  return change.id === 0n && change.type === ConfChangeType.ConfChangeRemoveNode ? change.nodeId : undefined;
}
