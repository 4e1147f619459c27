/** Extends the history of a database with the writes of its WAL, and with an older snapshot. */
import {
  type BackupDatabase,
  type BackupSource,
  checkpoint,
  type StoredRecord,
  type Task,
} from "../../etcd-files/index.ts";
import { Additions } from "./additions.ts";
import type { ReadValue } from "./compares.ts";
import { addEarlierValues } from "./earlier-values.ts";
import type { Write } from "./effects.ts";
import type { Numbered } from "./numbering.ts";
import { checkOlderSnapshot } from "./older-snapshot.ts";
import { DATABASE_ONLY, type Reach } from "../../backup/index.ts";
import { readWalHistory } from "./read.ts";

const readStored: ReadValue = (value) => ("record" in value ? value.database.value(value.record) : Buffer.alloc(0));

/** See `ExtendHistory` for what it closes and throws. */
export async function extendHistory(
  source: BackupSource,
  older: BackupSource | undefined,
  task: Task,
): Promise<{ source: BackupSource; reach: Reach }> {
  const { database, input } = source;
  const { compactRevision } = database.metadata;
  if (older !== undefined) await checkOlderSnapshot(older, source, task);
  if (compactRevision === 0) return { source, reach: DATABASE_ONLY };
  const old = older?.database;
  const hasWal = (input.member?.segments.size ?? 0) > 0;
  const wal = hasWal ? await readWalHistory(input.member!, database, old, task) : undefined;
  try {
    const found = wal?.numbered;
    const numbered = found !== undefined && leadsTo(database, found) ? found : undefined;
    const walFrom = Math.min(numbered?.from ?? Infinity, compactRevision);
    const joined = old !== undefined && (old.revision >= compactRevision || numbered?.base === old) ? old : undefined;
    /** From this revision on, every value is known. */
    const wholeFrom = Math.min(joined?.metadata.compactRevision ?? Infinity, compactRevision);
    const writes = (numbered?.writes ?? []).filter(({ revision }) => revision <= compactRevision);
    // The snapshot has the writes of its own history.
    const needed = writes.filter(({ revision }) => revision <= wholeFrom || revision > joined!.revision);

    const additions = new Additions(database, wal?.read ?? readStored);
    const firstWrites = await addWrites(needed, database, joined, additions, task);
    const earlier = firstWrites.filter(({ revision }) => revision <= wholeFrom);
    const sources = { from: walFrom, older: old, file: input.member?.database };
    const unknownValues = await addEarlierValues(earlier, sources, additions, task);
    for (const record of joined?.records.between(0, compactRevision) ?? []) {
      additions.add(record, { database: joined!, record });
      const pause = checkpoint(task, "decoding", record.revision, joined!.revision);
      if (pause !== undefined) await pause;
    }
    const from = Math.min(walFrom, wholeFrom);
    const extended = additions.finish(from <= 1 ? 0 : from, [...(wal?.escapedKeys ?? []), ...(old?.escapedKeys ?? [])]);
    const close = (): void => {
      wal?.close();
      input.close();
    };
    const reach: Reach = {
      usedWal: writes.length > 0,
      walLimit: found === numbered ? wal?.limit : "mismatch",
      older: older && {
        name: older.input.file.name,
        revision: older.database.revision,
        joined: joined !== undefined || walFrom === 1,
      },
      unknownValues,
      unnamedDeletions: needed.flatMap(({ key, revision }) => (key === "" && revision <= wholeFrom ? revision : [])),
    };
    return { source: { ...source, input: { ...input, close }, database: extended }, reach };
  } catch (error) {
    wal?.close();
    throw error;
  }
}

/** Whether the writes, and the state that they pass through, end in the state of the database at its compacted revision. */
function leadsTo(
  { records, metadata: { compactRevision } }: BackupDatabase,
  { from, writes, base }: Numbered,
): boolean {
  const expected = new Map<string, number>();
  const start = typeof base === "object" && base.revision <= compactRevision ? base : undefined;
  for (const { key, revision, deleted } of start?.records.latest() ?? []) if (!deleted) expected.set(key, revision);
  for (const { key, revision, deleted } of writes)
    if (revision <= compactRevision && revision > (start?.revision ?? 0) && key !== "")
      expected.set(key, deleted ? 0 : revision);
  const revisionOf = (key: string): number => {
    const record = records.at(key, compactRevision);
    return record === undefined || record.deleted ? 0 : record.revision;
  };
  for (const [key, revision] of expected) if (revisionOf(key) !== revision) return false;
  for (const { key } of records.between(from + 1, compactRevision))
    if (revisionOf(key) > from && !expected.has(key)) return false;
  return true;
}

/**
 * Goes backward, because a key's later record shows its version and when it was created.
 * @returns the first write of each key
 */
async function addWrites(
  writes: readonly Write[],
  database: BackupDatabase,
  older: BackupDatabase | undefined,
  additions: Additions,
  task: Task,
): Promise<Write[]> {
  const first = new Map<string, { write: Write; record: StoredRecord }>();
  for (let at = writes.length - 1; at >= 0; at--) {
    const write = writes[at]!;
    const { key, revision, deleted, lease, value } = write;
    if (key === "") continue;
    const isOwn = (record: StoredRecord | undefined): boolean => record?.revision === revision;
    const saved = older?.records.at(key, revision);
    const stored = [database.records.at(key, revision), saved].find(isOwn);
    const later = deleted || first.get(key)?.write.before === "absent" ? undefined : first.get(key)?.record;
    const createRevision = stored?.createRevision ?? write.creation?.revision ?? later?.createRevision ?? 0;
    const version = stored?.version ?? (write.version || Math.max(0, (later?.version ?? 0) - 1));
    if (createRevision > 0) write.creation = { revision: createRevision };
    const content = { encoding: "other", valueOffset: 0, valueBytes: 0, storedBytes: 0 };
    const record = { key, revision, createRevision, version, deleted, leased: lease !== 0n, ...content };
    if (!isOwn(saved)) additions.add(record, value);
    first.set(key, { write, record });
    const pause = checkpoint(task, "decoding", writes.length - at, writes.length);
    if (pause !== undefined) await pause;
  }
  return [...first.values()].map(({ write }) => write);
}
