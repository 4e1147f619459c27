/**
 * Adds the writes that only the WAL has yet, without copying the database. It does so only where every result is
 * certain, and leaves all other cases to a salvage.
 */
import type { InternalRaftRequest } from "../../../base/proto/gen/internalpb.ts";
import { type Entry, EntryType } from "../../../base/proto/gen/raftpb.ts";
import { KeyValue } from "../../../base/proto/gen/mvccpb.ts";
import { canWrite, isWrite, requestOf } from "../../data-directory/index.ts";
import { type BackupDatabase, checkpoint, type Task } from "../../etcd-files/index.ts";
import type { Additions } from "./additions.ts";
import { applyEffect, effectOf } from "./effects.ts";
import { KeyStates } from "./key-states.ts";
import { addWrites } from "./logged-records.ts";
import type { MemberLog } from "./member-log.ts";
import { WriteLog } from "./write-log.ts";

/** The requests that change nothing but keys and leases. */
const PLAIN_REQUESTS = [
  "txn",
  "put",
  "deleteRange",
  "range",
  "compaction",
  "leaseGrant",
  "leaseRevoke",
  "leaseCheckpoint",
] as const;

export interface LastWrites {
  readonly database: BackupDatabase;
  readonly uncommittedWrites: number;
}

/**
 * Compactions are skipped, because they would only hide history.
 * @returns contradicted: the database lacks a write that its index includes. uncertain: only a salvage can tell.
 */
export async function addLastWrites(
  database: BackupDatabase,
  wal: MemberLog,
  additions: Additions,
  task: Task,
): Promise<LastWrites | "contradicted" | "uncertain"> {
  const { log, evidence, read } = wal;
  const { appliedIndex } = database.metadata;
  const last = log.indexes.at(-1)?.to ?? 0;
  if (wal.damage.some(({ before }) => before.last.index >= Math.min(last, appliedIndex))) return "uncertain";
  if (last < appliedIndex) return { database, uncommittedWrites: 0 };
  if (!isPlain(database, wal, last)) return "uncertain";
  const states = new KeyStates([database], database, evidence);
  states.reset(database);
  const writes = new WriteLog();
  let [revision, uncommittedWrites] = [database.revision, 0];
  // The entries since the last record's are applied again, because they must change no key.
  for (const entry of log.entries((await lastWriter(database, wal, task)) + 1, last)) {
    const request = requestOf(entry);
    const isNew = entry.index > appliedIndex;
    if (isNew && !isPlainEntry(entry, request)) return "uncertain";
    if (request === undefined) continue;
    if (isNew && request.leaseGrant !== undefined) states.grant(request.leaseGrant.ID);
    const effect = effectOf(entry, request, states, read, false);
    if (effect === "undecidable" || effect.mayFail) return "uncertain";
    if (effect.writes.length > 0 && !isNew) return "contradicted";
    if (effect.writes.length > 0) revision++;
    for (const write of effect.writes) writes.append(write, revision);
    if (isNew) applyEffect(effect, states);
    if (isNew && isWrite(request) && !wal.isCommitted(entry.index)) uncommittedWrites++;
    const pause = checkpoint(task, "restoring", entry.index - appliedIndex, last - appliedIndex);
    if (pause !== undefined) await pause;
  }
  if (last === appliedIndex) return { database, uncommittedWrites };
  await addWrites(writes, () => true, [], additions, task);
  const position = { appliedIndex: last, appliedTerm: log.entry(last)!.term };
  return { database: additions.finish(position, evidence.escapedKeys), uncommittedWrites };
}

/** Whether the log continues the database to its end, and nothing but their own conditions can refuse its requests. */
function isPlain({ metadata }: BackupDatabase, wal: MemberLog, last: number): boolean {
  const { appliedIndex: index, appliedTerm: term, alarms, members } = metadata;
  const { log, member, refusals } = wal;
  const id = wal.reader.scan.metadata?.memberId;
  return (
    log.entry(index) !== undefined &&
    !log.contradicts({ index, term }) &&
    members.some((one) => BigInt(`0x${one.id}`) === id) &&
    log.reach(index) === last &&
    log.cuts.every((cut) => cut.lastIndex < index || !cut.isForced(members.length)) &&
    ![...member.snapshots.keys()].some((name) => name.endsWith(".snap.db") && Number.parseInt(name, 16) > index) &&
    alarms.length === 0 &&
    !refusals.mayBeDenied
  );
}

function isPlainEntry({ type, data }: Entry, request: InternalRaftRequest | undefined): boolean {
  // Nested transactions can write one key twice.
  if (request?.txn?.success.concat(request.txn.failure).some(({ requestTxn }) => requestTxn !== undefined))
    return false;
  if (request !== undefined) return PLAIN_REQUESTS.some((field) => request[field] !== undefined);
  return type === EntryType.EntryNormal && (data?.length ?? 0) === 0;
}

/** The index of the last applied entry that can have written the last record, or after which other rules applied. */
async function lastWriter(database: BackupDatabase, { log }: MemberLog, task: Task): Promise<number> {
  const { records, revision, metadata, escapedKeys } = database;
  const [record] = records.between(revision, revision);
  const key = record && (escapedKeys.get(record.key) ?? Buffer.from(record.key));
  const pair = record && KeyValue.create({ key: key!, value: database.value(record) });
  let index = metadata.appliedIndex;
  for (let entry = log.entry(index); entry !== undefined; entry = log.entry(--index)) {
    const request = requestOf(entry);
    if (request?.alarm !== undefined) break;
    if (request !== undefined && (pair ? canWrite(request, pair, record.deleted) : request.compaction)) break;
    await checkpoint(task, "comparing", 0, 0);
  }
  return index;
}
