/** Which results of HashKV can be compared. */
import type { KeyHash } from "./observation.ts";

/** A hash covers the history between its two revisions. */
export function areComparable(a: KeyHash, b: KeyHash): boolean {
  return a.revision === b.revision && a.compactRevision === b.compactRevision;
}
