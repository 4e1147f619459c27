/**
 * The history beside a database that no salvage makes exact, such as one that etcd wrote to while it was copied. The
 * WAL has checksums, so it decides about every key that it writes. The database gives anchors, and the other keys.
 */
import { plural } from "../../../base/text/numbers.ts";
import type { Reach } from "../../backup/index.ts";
import { isWrite, requestOf } from "../../data-directory/index.ts";
import {
  type BackupDatabase,
  type BackupSource,
  RecordIndex,
  type StoredRecord,
  type Task,
} from "../../etcd-files/index.ts";
import { Additions } from "./additions.ts";
import { addEarlierHistory } from "./earlier-history.ts";
import { MemberLog } from "./member-log.ts";
import type { Numbered } from "./numbering.ts";
import { numberStretches } from "./stretches.ts";

/**
 * @param certainUntil later records come from a replay, and may have wrong revisions
 * @returns undefined if the WAL gives less than the database's own history. Otherwise the caller closes `wal`.
 */
export async function historyFromWal(
  source: BackupSource,
  certainUntil: number,
  older: BackupSource | undefined,
  task: Task,
): Promise<{ database: BackupDatabase; warnings: string[]; reach: Reach; wal: MemberLog } | undefined> {
  const found = withRecords(source.database, ({ revision }) => revision <= certainUntil);
  const wal = await MemberLog.scan(source.input.member!, found, false, task);
  try {
    const stretches = await numberStretches(wal, { database: found, isWhole: false, older: older?.database }, task);
    const last = stretches.numbered.at(-1);
    const isLate =
      stretches.limit === "unsettled" && (stretches.numbered[0]?.from ?? 0) > found.metadata.compactRevision;
    if (last === undefined || isLate) return void wal.close();
    const revision = Math.max(found.records.lastRevision, last.to);
    const appliedIndex = wal.log.indexes.at(-1)!.to;
    const metadata = { ...found.metadata, compactRevision: revision, appliedIndex };
    const database = { ...withRecords(found, (record) => isUsed(record, stretches.numbered)), revision, metadata };
    const additions = new Additions(database, wal);
    const history = { database, isWhole: false, stored: [found], additions, older, wal, stretches };
    return { ...(await addEarlierHistory(history, task)), warnings: warningsOf(wal, last), wal };
  } catch (error) {
    wal.close();
    throw error;
  }
}

/** An old page can have a record that a later write has replaced, and a reused page a part of another value. */
function isUsed({ key, revision }: StoredRecord, stretches: readonly Numbered[]): boolean {
  const { from, base } = stretches[0]!;
  if (revision > from) return !stretches.some((one) => one.from < revision && revision <= one.to);
  const before = stretches.map(({ writes }) => writes.before(key)).find((state) => state !== undefined);
  if (before === undefined) return base === undefined;
  return typeof before === "object" && before.revision === revision;
}

function withRecords(database: BackupDatabase, isKept: (record: StoredRecord) => boolean): BackupDatabase {
  const records = new RecordIndex();
  for (const { record, sub } of database.records.all()) if (isKept(record)) records.add(record, sub);
  records.link(true);
  return { ...database, records };
}

function warningsOf({ log, member }: MemberLog, { lastIndex }: Numbered): string[] {
  let writes = 0;
  for (const entry of log.entries(lastIndex + 1)) {
    const request = requestOf(entry);
    if (request !== undefined && isWrite(request)) writes++;
  }
  return [
    `The database of ${member.name} is damaged, or etcd wrote to it while it was copied. The writes in its WAL are ` +
      "exact. Other objects may be missing, outdated or back from deletion; quorum-lab salvage says which.",
    ...(writes > 0
      ? [`Left out ${plural(writes, "write")} at the end of the WAL, because nothing shows the result.`]
      : []),
  ];
}
