/** Turns numbered writes into records. */
import { type BackupDatabase, checkpoint, type StoredRecord, type Task } from "../../etcd-files/index.ts";
import { type Additions, NO_CONTENT } from "./additions.ts";
import { UNNAMED } from "./effects.ts";
import type { KeyState } from "./key-states.ts";
import type { WriteLog } from "./write-log.ts";

export interface FirstWrite {
  readonly key: string;
  readonly revision: number;
  readonly before: KeyState;
  /** undefined for a deletion, and if it is not known */
  readonly createRevision: number | undefined;
}

/**
 * Goes backward, because a key's later record shows its version and when it was created. In a record, 0 stands for
 * either of these if it is not known.
 * @param databases those that may have a write's record
 * @returns the first needed write of each key
 */
export async function addWrites(
  writes: WriteLog,
  isNeeded: (revision: number) => boolean,
  databases: readonly BackupDatabase[],
  additions: Additions,
  task: Task,
): Promise<FirstWrite[]> {
  const next = new Map<string, StoredRecord>();
  for (let at = writes.length - 1; at >= 0; at--) {
    const { key, revision, after } = writes.at(at);
    if (key === UNNAMED || !isNeeded(revision)) continue;
    const put = after === "absent" ? undefined : after;
    const stored = put && recordAt(databases, key, revision);
    // A creation says nothing about the key's earlier life.
    const later = put === undefined || next.get(key)?.version === 1 ? undefined : next.get(key);
    const record: StoredRecord = {
      key,
      revision,
      createRevision: stored?.createRevision ?? put?.creation?.revision ?? later?.createRevision ?? 0,
      version: stored?.version ?? put?.version ?? Math.max(0, (later?.version ?? 0) - 1),
      deleted: put === undefined,
      leased: put !== undefined && put.lease !== 0n,
      encoding: NO_CONTENT.encoding,
      valueOffset: 0,
      valueBytes: 0,
      storedBytes: 0,
    };
    additions.add(record, put?.value, put?.lease);
    next.set(key, record);
    const pause = checkpoint(task, "decoding", writes.length - at, writes.length);
    if (pause !== undefined) await pause;
  }
  return [...next.values()].map(({ key, revision, createRevision }) => ({
    key,
    revision,
    before: writes.before(key)!,
    createRevision: createRevision || undefined,
  }));
}

function recordAt(databases: readonly BackupDatabase[], key: string, revision: number): StoredRecord | undefined {
  for (const { records } of databases) {
    const record = records.at(key, revision);
    if (record?.revision === revision) return record;
  }
  return undefined;
}
