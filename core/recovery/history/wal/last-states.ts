/** What numbered writes show about each key at their end. */
import type { StoredRecord } from "../../etcd-files/index.ts";
import type { Numbered } from "./numbering.ts";

export interface LastState {
  readonly revision: number;
  readonly deleted: boolean;
  /** These two are undefined for a deletion, and if they are not known. */
  readonly createRevision: number | undefined;
  readonly version: number | undefined;
}

/** With the keys of the snapshot that the writes pass through. */
export function lastStates({ writes, base }: Numbered, until: number): Map<string, LastState> {
  const states = new Map<string, LastState>();
  const start = typeof base === "object" && base.revision <= until ? base : undefined;
  for (const record of start?.records.latest() ?? []) if (!record.deleted) states.set(record.key, stateOf(record));
  for (const [key, { revision, after }] of writes.lastWrites(until)) {
    if (revision <= (start?.revision ?? 0)) continue;
    const put = after === "absent" ? undefined : after;
    states.set(key, { revision, deleted: !put, createRevision: put?.creation?.revision, version: put?.version });
  }
  return states;
}

export function stateOf({ revision, deleted, createRevision, version }: StoredRecord): LastState {
  return { revision, deleted, createRevision: createRevision || undefined, version: version || undefined };
}
