/** Chooses the stretches of consecutive entries that the history uses, and numbers the writes of each. */
import type { WalLimit } from "../../backup/index.ts";
import type { BackupDatabase, Task } from "../../etcd-files/index.ts";
import { wasRestored } from "../../salvage/index.ts";
import { agreementOf } from "./agreement.ts";
import type { MemberLog } from "./member-log.ts";
import { type Checkpoint, type Numbered, numberWrites } from "./numbering.ts";

/** Each gap makes more values unknown, so a WAL that is damaged all over is read only near its end. */
const STRETCHES_MAX = 8;

export interface Databases {
  readonly database: BackupDatabase;
  /** as in `NumberingInput` */
  readonly isWhole: boolean;
  readonly older: BackupDatabase | undefined;
}

export interface Stretches {
  /** oldest first; their revisions do not overlap */
  readonly numbered: readonly Numbered[];
  readonly limit: WalLimit | "mismatch";
}

interface Entries {
  readonly first: number;
  readonly last: number;
  /** why no earlier entry belongs to them */
  readonly limit: WalLimit;
}

export async function numberStretches(wal: MemberLog, databases: Databases, task: Task): Promise<Stretches> {
  const { log, evidence, refusals, read } = wal;
  const { database, isWhole, older } = databases;
  const { appliedIndex, compactRevision } = database.metadata;
  const checkpoints = checkpointsOf(wal, databases);
  const numbered: Numbered[] = [];
  let limit: Stretches["limit"] = "purged";
  let isRelated = false;
  for (const entries of usableEntries(wal, databases)) {
    const { first, last } = entries;
    // Each of the entries that the database has applied since has made at most one revision.
    const lastAnchor = isWhole ? database.revision - (appliedIndex - last) : Infinity;
    const input = { ...databases, log, first, last, lastAnchor, checkpoints, evidence, refusals, read };
    const found = await numberWrites(input, task);
    const isShort = !isWhole || (found?.to ?? 0) < compactRevision;
    if (numbered.length === 0) limit = limitOf(entries, found);
    if (found === undefined || (isWhole && isShort && last === appliedIndex)) continue;
    const agreement = agreementOf(found, databases);
    if (agreement === "contradicted" || found.to > (numbered[0]?.from ?? Infinity)) {
      if (numbered.length === 0) limit = "mismatch";
      break;
    }
    if (isWhole && found.from >= compactRevision && entries.limit === "damage") continue;
    isRelated ||= agreement === "confirmed";
    numbered.unshift(found);
    limit = limitOf(entries, found);
    // The snapshot has the history before it.
    if (older !== undefined && found.base === older) break;
  }
  return isRelated || numbered.length === 0 ? { numbered, limit } : { numbered: [], limit: "mismatch" };
}

function limitOf({ first, last, limit }: Entries, numbered: Numbered | undefined): WalLimit {
  const firstIndex = numbered?.writes.firstIndex ?? last;
  // It always takes some entries to find the first anchor.
  const isLate = numbered?.lacksEarlier !== false && firstIndex - first > Math.max(100, (last - first) / 100);
  return isLate || (limit === "cluster-start" && numbered?.from !== 1) ? "unsettled" : limit;
}

/** The committed entries that the database has applied, newest first, as far back as only damage separates them. */
function usableEntries(wal: MemberLog, { database: { metadata }, isWhole }: Databases): Entries[] {
  const { log, floor, reader } = wal;
  const { segments, snapshots, damage } = reader.scan;
  const end = isWhole ? metadata.appliedIndex : Infinity;
  // The database may have kept what --force-new-cluster dropped from the WAL.
  const cut = log.cuts.findLast(
    (one) => one.isForced(metadata.members.length) && (one.isHidden || one.droppedWrites().length > 0),
  );
  const usable: Entries[] = [];
  for (const range of log.indexes
    .filter(({ from }) => from <= end)
    .slice(-STRETCHES_MAX)
    .reverse()) {
    const first = Math.max(range.from, (cut?.lastIndex ?? 0) + 1, floor);
    const afterSnapshot = first > 1 && snapshots.some(({ index }) => index === first - 1);
    const previous = log.indexes[log.indexes.indexOf(range) - 1];
    let limit: WalLimit = "purged";
    if (first > range.from) limit = first === floor ? "too-large" : "forced";
    else if (previous !== undefined || (afterSnapshot && segments[0]?.sequence === 0)) {
      const isDamaged = damage.some(({ before }) => before.last.index < first);
      limit = isDamaged ? "damage" : "received-snapshot";
    } else if (first === 1) limit = wasRestored(reader) ? "restore" : "cluster-start";
    let last = Math.min(range.to, end);
    // A new leader may have replaced the last entries in a part of the WAL that is missing.
    while (last >= first && last !== end && !wal.isCommitted(last)) last--;
    usable.push({ first, last, limit });
    if (limit !== "damage") break;
  }
  return usable;
}

function checkpointsOf({ log }: MemberLog, { database, isWhole, older }: Databases): Map<number, Checkpoint> {
  const checkpoints = new Map<number, Checkpoint>();
  if (log.beginsEmpty) checkpoints.set(0, { revision: 1, base: "empty" });
  for (const one of [isWhole ? database : [], older ?? []].flat()) {
    const { appliedIndex: index, appliedTerm: term } = one.metadata;
    if (index > 0 && !log.contradicts({ index, term }))
      checkpoints.set(index, { revision: one.revision, ...(one === older && { base: older }) });
  }
  return checkpoints;
}
