/**
 * The keys that were created or deleted lately. Kubernetes lists page by page at the revision of the first page, and each answer counts
 * all keys that are left. Walking them would make a list quadratic; with this the count of then follows from the count of now.
 */
import type { Entry } from "./key-table.ts";

/** at least so many, and at most twice as many */
export const LIVES_KEPT = 8192;

export class RecentLives {
  private readonly entries: Entry[] = [];
  /** in their order; negative where the key was deleted */
  private readonly revisions: number[] = [];
  /** all that came after this revision is known */
  private forgotten = 0;

  add(entry: Entry, revision: number, deleted: boolean): void {
    if (this.entries.length === 2 * LIVES_KEPT) this.forget(LIVES_KEPT);
    this.entries.push(entry);
    this.revisions.push(deleted ? -revision : revision);
  }

  /** How many more keys a range has now than at `revision`. @returns undefined where that is too long ago */
  gainedSince(revision: number, isWithin: (entry: Entry) => boolean): number | undefined {
    if (revision < this.forgotten) return undefined;
    const { entries, revisions } = this;
    let gained = 0;
    for (let at = entries.length - 1; at >= 0 && Math.abs(revisions[at]!) > revision; at--)
      if (isWithin(entries[at]!)) gained += Math.sign(revisions[at]!);
    return gained;
  }

  /** Nobody reads before a compaction, and the entries of its dead keys are about to go. */
  compact(revision: number): void {
    this.forget(this.revisions.findLastIndex((one) => Math.abs(one) <= revision) + 1);
  }

  private forget(oldest: number): void {
    this.entries.splice(0, oldest);
    this.forgotten = Math.abs(this.revisions.splice(0, oldest).at(-1) ?? this.forgotten);
  }
}
