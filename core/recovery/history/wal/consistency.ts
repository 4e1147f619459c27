/** Whether a database's records fit together. Those of a file that etcd wrote to while it was copied may not. */
import { type BackupDatabase, checkpoint, type Task } from "../../etcd-files/index.ts";

/**
 * A copy can have old and new pages, each of which is valid. But since the last compaction, every revision must have
 * a record, and every record must follow the version before it.
 */
export async function isConsistent({ records, metadata, revision }: BackupDatabase, task: Task): Promise<boolean> {
  const { compactRevision } = metadata;
  // Only a deletion, or the bump of a restore, leaves no record of the compacted revision.
  if (records.lastRevision < compactRevision) return false;
  /** 0 if the key does not exist */
  const versions = new Map<string, number>();
  let last = Math.max(1, compactRevision);
  for (const record of records.between(last + 1, Infinity)) {
    const before = versions.get(record.key) ?? records.at(record.key, compactRevision)?.version ?? 0;
    if (record.revision > last + 1 || (record.deleted ? before === 0 : record.version !== before + 1)) return false;
    versions.set(record.key, record.deleted ? 0 : record.version);
    last = record.revision;
    const pause = checkpoint(task, "comparing", last - compactRevision, revision - compactRevision);
    if (pause !== undefined) await pause;
  }
  return true;
}
