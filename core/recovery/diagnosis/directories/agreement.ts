/** Whether two members of one cluster have the same data, as far as both of them go. */
import { createHash } from "node:crypto";
import { type Directory, operationsOf, requestOf, requestsOf } from "../../data-directory/index.ts";
import { type BackupDatabase, checkpoint, keyText, type StoredRecord, type Task } from "../../etcd-files/index.ts";
import type { DirectoryComparison } from "../../../contract/diagnosis/report.ts";

export interface Agreement {
  readonly pair: readonly [Directory, Directory];
  readonly agree: DirectoryComparison["agree"];
  /** a sentence */
  readonly text: string;
}

/** Such directories are copies of each other, so neither confirms the other. */
export const areOfOneMember = (a: Directory, b: Directory): boolean => a.id !== "" && a.id === b.id;

type Hasher = (database: BackupDatabase, revision: number) => Promise<string>;

/** Compares every pair, so that one old or damaged directory does not weaken the comparison of the others. */
export async function comparePairs(directories: readonly Directory[], task: Task): Promise<Agreement[]> {
  const hashes = new Map<BackupDatabase, Map<number, string>>();
  const hash: Hasher = async (database, revision) => {
    const known = hashes.get(database) ?? new Map<number, string>();
    hashes.set(database, known.set(revision, known.get(revision) ?? (await hashAt(database, revision, task))));
    return known.get(revision)!;
  };
  const agreements: Agreement[] = [];
  for (const [at, a] of directories.entries())
    for (const b of directories.slice(at + 1)) {
      const [agree, clause] = await compare(a, b, hash);
      agreements.push({ pair: [a, b], agree, text: `${a.files.name} and ${b.files.name} ${clause}.` });
    }
  return agreements;
}

/**
 * A pair is compared only up to the lower of its revisions, and the database has no checksums. So the later values must be
 * in the member's WAL.
 */
export async function hasConfirmedValues(
  directory: Directory,
  pairs: readonly Agreement[],
  task: Task,
): Promise<boolean> {
  const { content } = directory.database;
  if (content === undefined) return true;
  const agreeing = pairs.filter(
    ({ pair, agree }) => agree === "yes" && pair.includes(directory) && !areOfOneMember(...pair),
  );
  const compared = Math.max(
    0,
    ...agreeing.map(({ pair }) => Math.min(...pair.map((one) => one.database.content!.revision))),
  );
  const pending = new Map<string, StoredRecord>();
  for (const record of content.records.latest())
    if (!record.deleted && record.revision > compared) pending.set(record.key, record);
  for (const entry of requestsOf(directory.wal, "newest")) {
    if (pending.size === 0) break;
    await checkpoint(task, "reading", 0, 0);
    for (const { key, value } of operationsOf(requestOf(entry)).puts) {
      const record = pending.get(keyText(key));
      if (record?.valueBytes === value.length && content.value(record).equals(value)) pending.delete(record.key);
    }
  }
  return pending.size === 0;
}

async function compare(one: Directory, other: Directory, hash: Hasher): Promise<[Agreement["agree"], string]> {
  const [a, b] = [one, other].map(({ database: { content }, faults, unread }) =>
    unread.length > 0 || faults.some(({ id }) => id === "database-corrupt" || id === "foreign-database")
      ? undefined
      : content,
  );
  if (a === undefined || b === undefined) {
    const revision = (a && strayRevision(other, a)) ?? (b && strayRevision(one, b));
    return revision === undefined
      ? ["not-checked", "were not compared: a database is damaged or does not belong to its WAL"]
      : ["no", `have different writes at revision ${revision}, as the readable part of the damaged database shows`];
  }
  const index = a.metadata.appliedIndex;
  if (index === b.metadata.appliedIndex && a.revision !== b.revision)
    return ["no", `have both applied Raft index ${index}, but are at the revisions ${a.revision} and ${b.revision}`];
  const revision = Math.min(a.revision, b.revision);
  if (revision < Math.max(a.metadata.compactRevision, b.metadata.compactRevision))
    return ["not-checked", `were not compared: one is at revision ${revision}, which the other has compacted`];
  return (await hash(a, revision)) === (await hash(b, revision))
    ? ["yes", `have the same keys and values at revision ${revision}`]
    : ["no", `have different keys or values at revision ${revision}`];
}

/**
 * Damage loses records and alters their bytes, but it does not move a write to another revision.
 * @returns the revision of a write that the intact database should have, but lacks; undefined unless there are several
 */
function strayRevision({ database, unread, foreign }: Directory, intact: BackupDatabase): number | undefined {
  const damaged = database.content;
  if (damaged === undefined || unread.length > 0 || foreign !== undefined) return undefined;
  const { appliedIndex } = damaged.metadata;
  // Without its current meta page, a database can have records that are newer than its index.
  const hasIndex = appliedIndex > 0 && !damaged.damage.some(({ kind }) => kind === "meta");
  const isBehind = hasIndex && appliedIndex <= intact.metadata.appliedIndex;
  let first: number | undefined;
  for (const { key, revision } of damaged.records.latest()) {
    if (revision <= intact.metadata.compactRevision || intact.records.at(key, revision)?.revision === revision)
      continue;
    // A key that the intact database has never had may be an altered one.
    if (revision > intact.revision ? !isBehind : intact.records.at(key) === undefined) continue;
    if (first !== undefined) return Math.min(first, revision);
    first = revision;
  }
  return undefined;
}

async function hashAt(database: BackupDatabase, revision: number, task: Task): Promise<string> {
  const hash = createHash("sha256");
  const keys = database.records.keys.toSorted();
  for (const [done, key] of keys.entries()) {
    await checkpoint(task, "reading", done, keys.length);
    const record = database.records.at(key, revision);
    if (record === undefined || record.deleted) continue;
    hash.update(JSON.stringify([key, record.revision, record.valueBytes])).update(database.value(record));
  }
  return hash.digest("hex");
}
