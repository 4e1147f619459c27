/** Compares a database's records with those of another member. A record never changes, so they must be equal. */
import { only, overlaps, type RevisionRange } from "../ranges.ts";
import { type LeafRecord, RecordCursor } from "./slices.ts";
import { lastRecordOf, type Tree } from "./tree.ts";

/** other-key: the revision wrote another key there. absent: it was compacted there, so it must be here too. */
export type Comparison = "equal" | "different" | "other-key" | "absent" | "unknown";

export const areCompactedAlike = (a: Tree, b: Tree): boolean =>
  [a.finished, b.compacted, b.finished].every((revision) => revision === a.compacted);

export class PeerCheck {
  /** the revisions of compacted history of which only the peer has a record */
  readonly missing: RevisionRange[] = [];
  private readonly cursor: RecordCursor;
  /** up to this revision, both must have the same puts */
  private readonly common: number;

  constructor(
    tree: Tree,
    private readonly peer: Tree,
  ) {
    this.cursor = new RecordCursor(peer.slices);
    this.common = areCompactedAlike(tree, peer) ? Math.min(tree.compacted, lastRecordOf(peer)) : 0;
  }

  /** Call it for each record, in order. */
  compare({ revision, sub, deleted, pair, page, at }: LeafRecord): Comparison {
    const { cursor } = this;
    let other = cursor.current;
    for (; other !== undefined && (other.revision - revision || other.sub - sub) < 0; other = cursor.current) {
      if (other.revision <= this.common && !other.deleted) this.missing.push(only(other.revision));
      cursor.advance();
    }
    if (other?.revision !== revision || other.sub !== sub)
      return revision <= this.common && !deleted && !overlaps(this.peer.lost, revision) ? "absent" : "unknown";
    const isEqual = other.page.valueAt(other.at).equals(page.valueAt(at));
    const result = isEqual ? "equal" : other.pair.key.equals(pair.key) ? "different" : "other-key";
    cursor.advance();
    return result;
  }
}
