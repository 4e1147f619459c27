/**
 * Which history a WAL belongs to. Cluster and member IDs do not show that: etcd computes them from the flags, so they
 * stay the same when a member restarts empty, is forced into a new cluster, or is restored with the same token.
 */
import { type Entry, EntryType } from "../../base/proto/gen/raftpb.ts";
import { Request } from "../../base/proto/gen/v2pb.ts";
import { idHex } from "../../base/proto/id-hex.ts";
import { WireError } from "../../base/proto/wire.ts";
import { decodeRequest } from "../../etcd/apply/decode-request.ts";
import { WalReader } from "./wal-reader.ts";
import { forcedRemovalOf, lastIndexOf, termAt } from "./wal-runs.ts";
import { restorePoint, type WalScan } from "./wal-scan.ts";

/** Enough to include a request from each member of a new cluster. */
const FIRST_REQUESTS = 100;

export interface Lineage {
  /** How the history began; undefined if the WAL does not reach back that far. */
  readonly origin: "empty" | "restore" | undefined;
  /** When the oldest process that proposed one of its first requests started, modulo 2^40 ms. Infinity without requests. */
  readonly since: number;
  /** the members that --force-new-cluster removed, by ID in hex */
  readonly forcedOut: ReadonlySet<string>;
}

/** @param changes the entries that may change the membership */
export function lineageOf(wal: WalScan, changes: readonly Entry[]): Lineage {
  const [first] = wal.runs;
  // A restore writes its snapshot record right after the entries of term 1, so damage there would hide it.
  const isEmpty = first?.first === 1 && (first.terms.at(-1)! > 1 || wal.damage.length === 0);
  let since = Infinity;
  let count = 0;
  for (const entry of requestsOf(wal, "oldest")) {
    since = Math.min(since, proposerStart(entry));
    if (++count === FIRST_REQUESTS) break;
  }
  return {
    origin: restorePoint(wal) === undefined ? (isEmpty ? "empty" : undefined) : "restore",
    since,
    forcedOut: new Set(changes.flatMap((entry) => forcedRemovalOf(entry) ?? []).map(idHex)),
  };
}

/** For logs that do not overlap: no entry of a history is older than its first ones. */
export function beganAfter(own: Lineage, other: Lineage): boolean {
  return own.origin !== undefined && other.origin === undefined && other.since < own.since;
}

/**
 * The entries that someone proposed. The ID in each makes it unique among all histories.
 * @param committedUpTo if given, only the committed entries up to this index
 */
export function* requestsOf(wal: WalScan, from: "oldest" | "newest", committedUpTo?: number): Generator<Entry> {
  const reader = new WalReader(wal);
  try {
    for (const run of from === "oldest" ? wal.runs : wal.runs.toReversed()) {
      const last = committedUpTo === undefined ? lastIndexOf(run) : Math.min(run.committed, committedUpTo);
      for (let done = 0; done <= last - run.first; done++) {
        const entry = reader.entry(run, from === "oldest" ? run.first + done : last - done);
        // In term 1, each member writes the initial membership by itself.
        if (entry.term > 1 && (entry.data?.length ?? 0) > 0) yield entry;
      }
    }
  } finally {
    reader.close();
  }
}

/** @returns undefined if the WAL has no entry at that index */
export function hasEntry(wal: WalScan, { index, term, data }: Entry): boolean | undefined {
  const run = wal.runs.find((one) => termAt(one, index) !== undefined);
  if (run === undefined) return undefined;
  const reader = new WalReader(wal);
  try {
    const own = reader.entry(run, index);
    if (own.term === term && own.data?.equals(data!) === true) return true;
    // A snapshot from the leader has replaced the uncommitted end of an earlier run.
    return index <= run.committed || lastIndexOf(run) === wal.last.index ? false : undefined;
  } finally {
    reader.close();
  }
}

/** etcd's request IDs count up from the time at which the process started (pkg/idutil). */
function proposerStart({ type, data }: Entry): number {
  try {
    if (type !== EntryType.EntryNormal) return Infinity;
    const request = decodeRequest(data!);
    const id = request === undefined ? Request.decode(data!).ID : request.header?.ID || request.ID;
    return id === 0n ? Infinity : Number(BigInt.asUintN(40, id >> 8n));
  } catch (error) {
    if (error instanceof WireError) return Infinity;
    throw error;
  }
}
