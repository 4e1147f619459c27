/**
 * A log of recent key creations and deletions. Kubernetes paginates a list at the revision of its first page, and each
 * response counts all remaining keys. Scanning them would make a list quadratic; with this log, a past count is derived
 * from the current one.
 */
import type { Entry } from "./key-table.ts";

/** At least this many changes are kept, and at most twice as many. */
export const KEY_CHANGES_KEPT = 8192;

export class RecentKeyChanges {
  private readonly entries: Entry[] = [];
  /** in order; negative for a deletion */
  private readonly revisions: number[] = [];
  /** all changes after this revision are known */
  private forgotten = 0;

  add(entry: Entry, revision: number, deleted: boolean): void {
    if (this.entries.length === 2 * KEY_CHANGES_KEPT) this.forget(KEY_CHANGES_KEPT);
    this.entries.push(entry);
    this.revisions.push(deleted ? -revision : revision);
  }

  /** How many more keys a range has now than at `revision`. @returns undefined if the log does not go back that far */
  gainedSince(revision: number, isWithin: (entry: Entry) => boolean): number | undefined {
    if (revision < this.forgotten) return undefined;
    const { entries, revisions } = this;
    let gained = 0;
    for (let at = entries.length - 1; at >= 0 && Math.abs(revisions[at]!) > revision; at--)
      if (isWithin(entries[at]!)) gained += Math.sign(revisions[at]!);
    return gained;
  }

  /**
   * Drops compacted changes: no read can precede the compaction, and the entries of deleted keys are about to be freed.
   */
  compact(revision: number): void {
    this.forget(this.revisions.findLastIndex((one) => Math.abs(one) <= revision) + 1);
  }

  private forget(oldest: number): void {
    this.entries.splice(0, oldest);
    this.forgotten = Math.abs(this.revisions.splice(0, oldest).at(-1) ?? this.forgotten);
  }
}
