/** Where a WAL's entries are. Their content stays in the files, because a WAL can have millions. */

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

export const lastIndexOf = ({ first, terms }: EntryRun): number => first + terms.length - 1;

/** @returns undefined if the run does not have that entry */
export const termAt = ({ first, terms }: EntryRun, index: number): number | undefined => terms[index - first];

/** Follows the records of a WAL in the order of writing. */
export class RunBuilder {
  readonly runs: EntryRun[] = [];
  last: LogPosition = { term: 0, index: 0 };
  private run: EntryRun | undefined;

  add({ term, index }: LogPosition, segment: number, offset: number): void {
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

  private dropFrom(index: number): void {
    while ((this.runs.at(-1)?.first ?? -1) >= index) if (this.runs.pop() === this.run) this.endRun();
    const run = this.runs.at(-1);
    if (run === undefined || lastIndexOf(run) < index) return;
    run.terms.length = run.segments.length = run.offsets.length = index - run.first;
    run.committed = Math.min(run.committed, index - 1);
  }
}
