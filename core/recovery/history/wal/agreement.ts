/** Compares numbered writes with the records of the database. */
import type { StoredRecord } from "../../etcd-files/index.ts";
import { lastStates, type LastState } from "./last-states.ts";
import type { Numbered, NumberingInput } from "./numbering.ts";

/** One record may be no more than the anchor of the count. */
const SHARED_RECORDS_MIN = 2;

/**
 * Whether the writes, and the state that they pass through, lead to the state of the database at its compacted revision.
 * @returns possible: they end before it, and too little of them is left in the database to tell
 */
export function agreementOf(
  numbered: Numbered,
  { database, isWhole }: Pick<NumberingInput, "database" | "isWhole">,
): "confirmed" | "possible" | "contradicted" {
  const { records, metadata } = database;
  const compacted = isWhole ? metadata.compactRevision : Infinity;
  const end = Math.min(numbered.to, compacted);
  const states = lastStates(numbered, end);
  const recordOf = (key: string): StoredRecord | undefined => {
    const record = records.at(key, compacted);
    return record?.deleted === true ? undefined : record;
  };
  let shared = 0;
  for (const [key, state] of states) {
    const record = recordOf(key);
    if (record === undefined) {
      if (!state.deleted && end === compacted) return "contradicted";
    } else if (record.revision < state.revision) {
      if (isWhole) return "contradicted";
    } else if (record.createRevision <= end) {
      if (!descendsFrom(record, state, end)) return "contradicted";
      if (record.revision === state.revision || record.createRevision === state.createRevision) shared++;
    }
  }
  const unnamed = new Set(isWhole ? [] : numbered.writes.unnamedDeletions());
  for (const { key, revision } of records.between(numbered.from + 1, end))
    if (recordOf(key)?.revision === revision && !states.has(key) && !unnamed.has(revision)) return "contradicted";
  return end === compacted || shared >= SHARED_RECORDS_MIN ? "confirmed" : "possible";
}

/** @param record of a key that was created by revision `end`, at which it had this state */
function descendsFrom(record: StoredRecord, state: LastState, end: number): boolean {
  if (state.deleted) return false;
  if (record.revision <= end) return record.revision === state.revision;
  return (state.createRevision ?? record.createRevision) === record.createRevision;
}
