/** Adds the history before a database's compacted revision, from numbered writes and from an older snapshot. */
import type { Reach } from "../../backup/index.ts";
import { type BackupDatabase, type BackupSource, checkpoint, type Task } from "../../etcd-files/index.ts";
import type { Additions } from "./additions.ts";
import { addEarlierValues } from "./earlier-values.ts";
import { bridgeGaps, type Stretch } from "./gaps.ts";
import { addWrites } from "./logged-records.ts";
import type { MemberLog } from "./member-log.ts";
import type { Stretches } from "./stretches.ts";

export interface EarlierHistory {
  readonly database: BackupDatabase;
  /** as in `NumberingInput` */
  readonly isWhole: boolean;
  /** those that may have a record of a write in the WAL */
  readonly stored: readonly BackupDatabase[];
  readonly additions: Additions;
  readonly older: BackupSource | undefined;
  /** Both are undefined without a WAL. */
  readonly wal: MemberLog | undefined;
  readonly stretches: Stretches | undefined;
}

export async function addEarlierHistory(
  { database, isWhole, stored, additions, older, wal, stretches }: EarlierHistory,
  task: Task,
): Promise<{ database: BackupDatabase; reach: Reach }> {
  const { compactRevision, appliedIndex, appliedTerm } = database.metadata;
  const old = older?.database;
  const all = stretches?.numbered ?? [];
  const overlaps = isWhole && old !== undefined && old.revision >= compactRevision;
  const joined = overlaps || all.some(({ base }) => base === old) ? old : undefined;
  /** From this revision on, every value outside a gap is known. */
  const wholeFrom = Math.min(joined?.metadata.compactRevision ?? Infinity, compactRevision);
  const end = { revision: overlaps ? wholeFrom : compactRevision, database, isWhole };
  // The snapshot has the writes of its own history.
  const isNeeded = (revision: number): boolean =>
    revision <= wholeFrom || (revision <= compactRevision && revision > joined!.revision);
  if (overlaps) {
    // Its first state is then the one to which the WAL must lead.
    await addSnapshot(old, compactRevision, additions, task);
    additions.link();
  }
  const used: Stretch[] = [];
  for (const numbered of all.filter(({ from }) => from < end.revision)) {
    used.push({ numbered, firstWrites: await addWrites(numbered.writes, isNeeded, stored, additions, task) });
  }
  const { gaps, firstWrites } = bridgeGaps(used, end, additions);
  const walFrom = Math.min(all[0]?.from ?? Infinity, compactRevision);
  const earlier = firstWrites.filter(({ revision }) => revision <= wholeFrom);
  await addEarlierValues(earlier, { from: walFrom, older: old, file: wal?.member.database }, additions, task);
  if (joined !== undefined && !overlaps) {
    additions.link();
    await addSnapshot(joined, compactRevision, additions, task);
  }
  const from = Math.min(walFrom, wholeFrom);
  const escapedKeys = [...(wal?.evidence.escapedKeys ?? []), ...(old?.escapedKeys ?? [])];
  return {
    database: additions.finish({ compactRevision: from <= 1 ? 0 : from, appliedIndex, appliedTerm }, escapedKeys),
    reach: {
      usedWal: all.some(({ from: start, writes }) => start < compactRevision && writes.length > 0),
      walLimit: stretches?.limit,
      older: older && {
        name: older.input.file.name,
        revision: older.database.revision,
        joined: joined !== undefined || walFrom === 1,
      },
      unknownValues: additions.unknownRevisions.filter((revision) => revision <= walFrom).length,
      unnamedDeletions: all.flatMap(({ writes }) => writes.unnamedDeletions()).filter(isNeeded),
      gaps,
    },
  };
}

async function addSnapshot(database: BackupDatabase, until: number, additions: Additions, task: Task): Promise<void> {
  for (const record of database.records.between(0, until)) {
    additions.add(record, { database, record });
    const pause = checkpoint(task, "decoding", record.revision, database.revision);
    if (pause !== undefined) await pause;
  }
}
