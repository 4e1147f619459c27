/** Compares a database's records with the log: finds the entries that wrote them, and records that no entry wrote. */
import { keyString } from "../../../etcd/mvcc/key-range.ts";
import type { ClusterLog } from "../log/cluster-log.ts";
import { type LoggedPuts, SEVERAL_ENTRIES } from "../log/logged-puts.ts";
import type { LeafRecord } from "./slices.ts";

/** The store had this revision after the entry with this index. */
export interface Anchor {
  readonly index: number;
  readonly revision: number;
}

export interface RecordName {
  /** Latin-1 */
  readonly key: string;
  readonly revision: number;
}

export class LogCheck {
  /** in order */
  readonly anchors: Anchor[] = [];
  /** the first revision that an entry after the database's index has written, which shows that the index is stale */
  beyondIndex: number | undefined;
  private readonly unlogged: RecordName[] = [];
  /** the last record that exactly one entry can have written, and the records since that none can have */
  private last: Anchor | undefined;
  private pending: RecordName[] = [];
  private isLastConfirmed: boolean;

  /** @param applied the database's index, if it is known */
  constructor(
    private readonly log: ClusterLog,
    private readonly puts: LoggedPuts,
    private readonly applied: number | undefined,
  ) {
    this.isLastConfirmed = log.beginsEmpty;
    if (log.beginsEmpty) this.last = { index: 0, revision: 1 };
  }

  /** @param record a put @returns whether the log has its value */
  add({ pair, revision }: LeafRecord): boolean {
    const index = this.puts.indexOf(pair);
    if (this.puts.keepsValue(pair)) return index !== undefined;
    if (index === undefined) {
      if (this.isLastConfirmed) this.pending.push({ key: keyString(pair.key), revision });
      else this.last = undefined;
    } else if (index > (this.applied ?? Infinity)) {
      // Only without a gap in the log can no earlier entry have written the same value.
      if (this.isLastConfirmed && this.log.reach(this.last!.index) >= index) this.beyondIndex ??= revision;
    } else if (index !== SEVERAL_ENTRIES) this.match({ index, revision });
    return index !== undefined;
  }

  /** The records whose entry must be in the log, but is not. Call it last. */
  unloggedRecords(): readonly RecordName[] {
    if (this.applied !== undefined) this.settle(this.applied);
    return this.unlogged;
  }

  /** A value may also have been written by an entry that is lost, so a match counts only if it fits the one before. */
  private match(anchor: Anchor): void {
    const { last, anchors } = this;
    if (last?.revision === anchor.revision) return;
    const follows = (before: Anchor): boolean => anchor.index - before.index >= anchor.revision - before.revision;
    while (anchors.length > 0 && !follows(anchors.at(-1)!)) anchors.pop();
    this.isLastConfirmed = last !== undefined && follows(last) && this.log.reach(last.index) >= anchor.index;
    if (this.isLastConfirmed) {
      this.settle(anchor.index);
      anchors.push(anchor);
    }
    this.pending = [];
    this.last = anchor;
  }

  private settle(index: number): void {
    if (this.last === undefined || this.log.reach(this.last.index) < index) return;
    for (const record of this.pending) this.unlogged.push(record);
  }
}
