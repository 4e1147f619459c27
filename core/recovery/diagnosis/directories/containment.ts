/**
 * Whether one member's files have everything that another's have. A quorum alone does not prove that: its members may
 * have restarted empty, or may be older copies.
 */
import { type Directory, hasEntry, requestsOf } from "../../data-directory/index.ts";
import type { BackupDatabase, StoredRecord } from "../../etcd-files/index.ts";

/** @param holder an intact directory @returns undefined if the files do not show it */
export function contains(holder: Directory, member: Directory): boolean | undefined {
  if (member.foreign !== undefined || member.unread.length > 0) return undefined;
  const [entry] = requestsOf(member.wal, "newest");
  const isLogged = entry === undefined || hasEntry(holder.wal, entry) === true;
  if (!isLogged) {
    // A later entry may still have been acknowledged, because the commit index reaches the WAL with the next write.
    const [committed] = requestsOf(member.wal, "newest", member.wal.hardState.commit);
    const isLacking =
      committed !== undefined && !(hasEntry(holder.wal, committed) ?? committed.index <= holder.wal.last.index);
    return isLacking ? false : undefined;
  }
  const database = member.database.content;
  const record = database && newestRecord(database);
  if (database === undefined || record === undefined) return entry === undefined ? undefined : true;
  const { appliedIndex } = database.metadata;
  const theirs = (holder.received ?? holder.database).content;
  const isCoveredByLog = entry !== undefined && appliedIndex <= member.wal.last.index;
  if (theirs === undefined || theirs.revision < record.revision) {
    const isInLog = record.deleted ? isCoveredByLog && appliedIndex > 0 : hasPut(holder, database.value(record));
    return (isInLog && appliedIndex <= holder.wal.last.index) || undefined;
  }
  if (appliedIndex > holder.wal.last.index) return undefined;
  const same = theirs.records.at(record.key, record.revision);
  if (same?.revision !== record.revision || same.deleted !== record.deleted)
    return (isCoveredByLog && record.revision <= theirs.metadata.compactRevision) || undefined;
  return isCoveredByLog || theirs.value(same).equals(database.value(record)) || undefined;
}

function newestRecord({ records }: BackupDatabase): StoredRecord | undefined {
  for (const record of records.latest()) if (record.revision === records.lastRevision) return record;
  return undefined;
}

/** Among the entries that the holder has yet to apply. */
function hasPut({ wal, database }: Directory, value: Buffer): boolean {
  for (const { index, data } of requestsOf(wal, "newest")) {
    if (index <= (database.content?.metadata.appliedIndex ?? 0)) break;
    if (data!.includes(value)) return true;
  }
  return false;
}
