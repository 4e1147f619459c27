/** Compares each replayed revision with the records that the databases still have of it. */
import { type Event, Event_EventType, type KeyValue } from "../../../base/proto/gen/mvccpb.ts";
import { revisionsOf } from "../database/audit.ts";
import { RecordCursor } from "../database/slices.ts";
import type { Plan } from "../plans.ts";
import { overlaps, type Ranges, within } from "../ranges.ts";

/** same-values: only versions, creation revisions or leases differ. */
export type Agreement = "unknown" | "equal" | "same-values" | "different";

export class RecordCheck {
  private readonly databases: readonly { readonly cursor: RecordCursor; readonly altered: Ranges }[];

  constructor({ history, start }: Plan) {
    const later = [{ from: start.revision + 1, to: Infinity }];
    this.databases = history.candidates
      .filter(({ meta }) => meta !== "older")
      .map(({ tree, database }) => ({
        cursor: new RecordCursor(within(tree.slices, later).filter(({ file }) => file === database.file)),
        altered: revisionsOf(tree.altered),
      }));
  }

  /** Call it for each revision, in order. @returns an element for each event, and for each record beyond them */
  compare(revision: number, events: readonly Event[]): Agreement[] {
    const results = events.map((): Agreement => "unknown");
    for (const { cursor, altered } of this.databases)
      for (; cursor.current !== undefined && cursor.current.revision <= revision; cursor.advance()) {
        const { sub, pair, deleted } = cursor.current;
        // A restore's bump leaves a record without a key.
        if (pair.key.length === 0) continue;
        const event = events[sub];
        if (event === undefined) results.push("different");
        else if (results[sub] !== "equal") results[sub] = agreement(event, pair, deleted, overlaps(altered, revision));
      }
    return results;
  }
}

function agreement({ type, kv }: Event, pair: KeyValue, deleted: boolean, mayBeAltered: boolean): Agreement {
  if (!kv!.key.equals(pair.key) || deleted !== (type === Event_EventType.DELETE)) return "different";
  if (!kv!.value.equals(pair.value)) return mayBeAltered ? "unknown" : "different";
  const isEqual =
    kv!.version === pair.version && kv!.createRevision === pair.createRevision && kv!.lease === pair.lease;
  return isEqual ? "equal" : "same-values";
}
