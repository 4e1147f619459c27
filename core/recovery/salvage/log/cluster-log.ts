/** The Raft log of a cluster, pieced together from its members' WALs, and what shows that an entry was committed. */
import type { Entry } from "../../../base/proto/gen/raftpb.ts";
import {
  type EntryRun,
  lastIndexOf,
  type LogPosition,
  restorePoint,
  termAt,
  type WalReader,
} from "../../data-directory/index.ts";
import { type Ranges, union } from "../ranges.ts";
import { LogCut } from "./cuts.ts";

interface Source {
  readonly wal: WalReader;
  readonly run: EntryRun;
  /** its entries up to this index are committed */
  committed: number;
  /** its later entries were replaced by another leader's */
  last: number;
}

export class ClusterLog {
  /** the indexes of the entries that it has, committed or not */
  readonly indexes: Ranges;
  /** where a WAL has dropped entries that its member may have applied */
  readonly cuts: readonly LogCut[];
  /** the most up-to-date first */
  private readonly sources: readonly Source[];
  /** by term, the highest index that is known to be committed */
  private readonly commits = new Map<number, number>();

  /** @param applied entries that a database has applied */
  constructor(
    readonly wals: readonly WalReader[],
    applied: readonly LogPosition[],
  ) {
    const cuts = wals.flatMap((wal) => wal.scan.overwrites.map((overwrite) => new LogCut(wal, overwrite)));
    this.cuts = cuts.sort((a, b) => a.index - b.index);
    this.sources = wals
      .flatMap((wal) => wal.scan.runs.map((run) => ({ wal, run, committed: 0, last: lastIndexOf(run) })))
      .sort((a, b) => b.run.terms.at(-1)! - a.run.terms.at(-1)! || b.last - a.last);
    for (const { term, index } of [...applied, ...wals.flatMap(({ scan }) => scan.snapshots)]) this.commit(term, index);
    while (this.sources.filter((source) => this.extendCommitted(source)).length > 0);
    for (const source of this.sources)
      while (source.last > Math.max(source.committed, source.run.first - 1) && this.isReplaced(source)) source.last--;
    this.indexes = union(this.sources.map(({ run, last }) => ({ from: run.first, to: last })));
  }

  /**
   * Whether the log begins with an empty database. A restore also begins it at index 1, but adds a snapshot record of
   * term 1, before the first election.
   */
  get beginsEmpty(): boolean {
    return !this.wals.some(wasRestored) && this.wals.some(wasBootstrapped);
  }

  /** The last index up to which it has every entry after `index`. */
  reach(index: number): number {
    return this.indexes.find(({ from, to }) => from <= index + 1 && index < to)?.to ?? index;
  }

  /** The committed entry if it is known, or else that of the most up-to-date log. */
  entry(index: number): Entry | undefined {
    const source = this.sourceOf(index);
    return source?.wal.entry(source.run, index);
  }

  /** Those that it has between two indexes, both included. */
  *entries(first = 1, last = Infinity): Generator<Entry> {
    for (const { from, to } of this.indexes)
      for (let index = Math.max(from, first); index <= Math.min(to, last); index++) yield this.entry(index)!;
  }

  /** Also those that a member may have applied before they were dropped, which come first. */
  *entriesWithDropped(first: number, last: number): Generator<Entry> {
    for (const cut of this.cuts)
      if (cut.index >= first && cut.removedMember !== undefined)
        yield* cut.droppedWrites().filter(({ index }) => index <= last);
    yield* this.entries(first, last);
  }

  /** Whether a database that has applied this entry belongs to another log. The term 0 stands for any. */
  contradicts({ index, term }: LogPosition): boolean {
    if (term === 0 || (this.entry(index)?.term ?? term) === term) return false;
    return !this.cuts.some((cut) => cut.hasDropped(index, term));
  }

  walOf(index: number): WalReader | undefined {
    return this.sourceOf(index)?.wal;
  }

  /**
   * A stored commit index lags, so this also counts copies. A majority is enough only if it got the entry in the entry's
   * own term (the Raft paper, section 5.4.2).
   */
  isCommitted({ term, index }: LogPosition, voters: () => readonly bigint[]): boolean {
    if (index <= (this.commits.get(term) ?? 0)) return true;
    const scans = this.sources.filter(({ run }) => termAt(run, index) === term).map(({ wal }) => wal.scan);
    const copies = voters().map((id) => scans.find(({ metadata }) => metadata?.memberId === id));
    if (copies.length > 0 && !copies.includes(undefined)) return true;
    return copies.filter((scan) => scan?.hardState.term === term).length > copies.length / 2;
  }

  private sourceOf(index: number): Source | undefined {
    return (
      this.sources.find(({ run, committed }) => run.first <= index && index <= committed) ??
      this.sources.find(({ run, last }) => run.first <= index && index <= last)
    );
  }

  private commit(term: number, index: number): void {
    this.commits.set(term, Math.max(index, this.commits.get(term) ?? 0));
  }

  /** A committed entry commits those before it in any log that has it, and all earlier entries of its term. */
  private extendCommitted(source: Source): boolean {
    const { run } = source;
    const known = Math.max(source.committed, run.first - 1);
    let index = source.last;
    while (index > known && index > Math.max(run.committed, this.commits.get(termAt(run, index)!) ?? 0)) index--;
    for (let one = known + 1; one <= index; one++) this.commit(termAt(run, one)!, one);
    source.committed = index;
    return index > known;
  }

  private isReplaced({ run, last }: Source): boolean {
    const term = termAt(run, last)!;
    return this.sources.some((other) => (termAt(other.run, Math.min(last, other.committed)) ?? 0) > term);
  }
}

export const wasRestored = ({ scan }: WalReader): boolean => restorePoint(scan) !== undefined;

export const wasBootstrapped = (wal: WalReader): boolean =>
  !wasRestored(wal) && wal.scan.runs.some(({ first, terms }) => first === 1 && terms.at(-1)! > 1);
