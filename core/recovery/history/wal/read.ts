/** Reads a member's WAL for the history, and numbers its writes. */
import { goError } from "../../../base/platform/errno-text.ts";
import { operationsOf, requestOf, scanWal, WalReader } from "../../data-directory/index.ts";
import { parseSegmentName } from "../../../etcd/wal/segment-name.ts";
import {
  type BackupDatabase,
  BackupError,
  isSystemError,
  type MemberFiles,
  type Task,
} from "../../etcd-files/index.ts";
import { ClusterLog, wasRestored } from "../../salvage/index.ts";
import type { ReadValue } from "./compares.ts";
import { Evidence } from "./evidence.ts";
import { type Checkpoint, type Numbered, numberWrites } from "./numbering.ts";
import type { WalLimit } from "../../backup/index.ts";
import { Refusals } from "./refusals.ts";

/** Each takes about 400 bytes of memory. Five files of a Kubernetes cluster have about 500,000. */
const ENTRIES_MAX = 3_000_000;

export interface WalHistory {
  /** undefined if no numbered writes lead to the database's history */
  readonly numbered: Numbered | undefined;
  readonly limit: WalLimit;
  readonly escapedKeys: ReadonlyMap<string, Buffer>;
  readonly read: ReadValue;
  close(): void;
}

export async function readWalHistory(
  member: MemberFiles,
  database: BackupDatabase,
  older: BackupDatabase | undefined,
  task: Task,
): Promise<WalHistory> {
  const { appliedIndex, authEnabled } = database.metadata;
  const oldest = Math.min(...[...member.segments.keys()].map((name) => parseSegmentName(name)?.index ?? Infinity));
  const floor = Math.max(oldest, appliedIndex - ENTRIES_MAX);
  const evidence = await Evidence.of(database, appliedIndex - floor + 1, task);
  const refusals = new Refusals(authEnabled);
  const scan = await scanWal(member.segments, task, (entry) => {
    const request = entry.index < floor ? undefined : requestOf(entry);
    if (request === undefined) return;
    evidence.add(entry, request);
    refusals.add(entry.index, request);
  });
  const wal = new WalReader(scan);
  const log = new ClusterLog([wal], [{ index: appliedIndex, term: database.metadata.appliedTerm }]);
  const read: ReadValue = (value) => {
    if ("record" in value) return value.database.value(value.record);
    try {
      return operationsOf(requestOf(log.entry(value.index)!)).puts[value.position]!.value;
    } catch (cause) {
      if (!isSystemError(cause)) throw cause;
      const advice = "If etcd is running on it, read a copy.";
      throw new BackupError("not-found", `cannot read the WAL of ${member.name}: ${goError(cause)}. ${advice}`, {
        cause,
      });
    }
  };
  try {
    const { first, last, limit } = usableEntries(log, wal, database, floor);
    const checkpoints = checkpointsOf(log, database, older);
    const databases = older === undefined ? [database] : [database, older];
    const numbered = await numberWrites({ log, first, last, databases, checkpoints, evidence, refusals, read }, task);
    const firstIndex = numbered?.writes[0]?.index ?? last;
    // It always takes some entries to find the first anchor.
    const isLate = numbered?.lacksEarlier !== false && firstIndex - first > Math.max(100, (last - first) / 100);
    const reason = isLate || (limit === "cluster-start" && numbered?.from !== 1) ? "unsettled" : limit;
    return { numbered, limit: reason, escapedKeys: evidence.escapedKeys, read, close: () => wal.close() };
  } catch (error) {
    wal.close();
    throw error;
  }
}

/** The last entries without a gap that the database has applied. */
function usableEntries(
  log: ClusterLog,
  wal: WalReader,
  { metadata }: BackupDatabase,
  floor: number,
): { first: number; last: number; limit: WalLimit } {
  const range = log.indexes.findLast(({ from }) => from <= metadata.appliedIndex) ?? { from: 1, to: 0 };
  // The database may have kept what --force-new-cluster dropped from the WAL.
  const cut = log.cuts.findLast(
    (one) => one.isForced(metadata.members.length) && (one.isHidden || one.droppedWrites().length > 0),
  );
  const first = Math.max(range.from, (cut?.lastIndex ?? 0) + 1, metadata.appliedIndex - ENTRIES_MAX);
  const { segments, snapshots } = wal.scan;
  const beginsWithSnapshot =
    first > 1 && segments[0]?.sequence === 0 && snapshots.some(({ index }) => index === first - 1);
  let limit: WalLimit = "purged";
  if (first > range.from) limit = first === floor ? "too-large" : "forced";
  else if (range !== log.indexes[0] || beginsWithSnapshot)
    limit = wal.scan.damage.some(({ before }) => before.last.index < first) ? "damage" : "received-snapshot";
  else if (first === 1) limit = wasRestored(wal) ? "restore" : "cluster-start";
  return { first, last: Math.min(range.to, metadata.appliedIndex), limit };
}

function checkpointsOf(
  log: ClusterLog,
  database: BackupDatabase,
  older: BackupDatabase | undefined,
): Map<number, Checkpoint> {
  const checkpoints = new Map<number, Checkpoint>();
  if (log.beginsEmpty) checkpoints.set(0, { revision: 1, base: "empty" });
  for (const one of older === undefined ? [database] : [database, older]) {
    const { appliedIndex: index, appliedTerm: term } = one.metadata;
    if (index > 0 && !log.contradicts({ index, term }))
      checkpoints.set(index, { revision: one.revision, ...(one === older && { base: older }) });
  }
  return checkpoints;
}
