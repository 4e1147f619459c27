/**
 * The keys that were created or deleted lately. Kubernetes lists page by page at the revision of the first page, and each answer counts
 * all keys that are left. Walking them would make a list quadratic; with this the count of then follows from the count of now.
 */
import { isWithin, type KeyRange } from "./key-range.ts";

/** at least so many, and at most twice as many */
export const LIVES_KEPT = 8192;

export class RecentLives {
  private readonly keys: string[] = [];
  /** in their order; negative where the key was deleted */
  private readonly revisions: number[] = [];
  /** all that came after this revision is known */
  private forgotten = 0;

  created(key: string, revision: number): void {
    this.add(key, revision);
  }

  deleted(key: string, revision: number): void {
    this.add(key, -revision);
  }

  /** How many more keys a range has now than at `revision`. @returns undefined where that is too long ago */
  gainedSince(revision: number, range: KeyRange): number | undefined {
    if (revision < this.forgotten) return undefined;
    const { keys, revisions } = this;
    let gained = 0;
    for (let at = keys.length - 1; at >= 0 && Math.abs(revisions[at]!) > revision; at--) if (isWithin(range, keys[at]!)) gained += Math.sign(revisions[at]!);
    return gained;
  }

  /** Nobody reads before a compaction, and its dead keys are to leave memory. */
  compact(revision: number): void {
    this.forget(this.revisions.findLastIndex((one) => Math.abs(one) <= revision) + 1);
  }

  private add(key: string, revision: number): void {
    if (this.keys.length === 2 * LIVES_KEPT) this.forget(LIVES_KEPT);
    this.keys.push(key);
    this.revisions.push(revision);
  }

  private forget(oldest: number): void {
    this.keys.splice(0, oldest);
    this.forgotten = Math.abs(this.revisions.splice(0, oldest).at(-1) ?? this.forgotten);
  }
}
