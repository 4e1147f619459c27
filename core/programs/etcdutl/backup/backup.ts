/**
 * Backs up a data directory like `etcdctl backup` of etcd 3.4 and `etcdutl backup` of 3.5. Copies the latest snapshot,
 * the WAL and optionally the database, strips the old cluster's membership and assigns new IDs. Start the copy with
 * `--force-new-cluster`.
 */
import { join } from "node:path";
import type { Backend } from "../../../etcd/backend/backend.ts";
import { openBackend } from "../../../etcd/backend/open-backend.ts";
import {
  type GoJson,
  type GoJsonObject,
  isGoJsonObject,
  parseGoJson,
  stringifyGoJson,
} from "../../../etcd/membership/go-json.ts";
import { saveMember } from "../../../etcd/membership/cluster-records.ts";
import type { Member } from "../../../etcd/membership/member.ts";
import { encodeV2Snapshot } from "../../../etcd/membership/v2-snapshot.ts";
import { nodeClock } from "../../../base/platform/node/clock.ts";
import { programDisk } from "../../../base/platform/node/disk.ts";
import type { Entry, HardState } from "../../../base/proto/gen/raftpb.ts";
import { ConfState, EntryType, Snapshot, SnapshotMetadata } from "../../../base/proto/gen/raftpb.ts";
import { Metadata } from "../../../base/proto/gen/v2pb.ts";
import { Snapshot as WalSnapshot } from "../../../base/proto/gen/walpb.ts";
import { Snapshotter } from "../../../etcd/snap/snapshotter.ts";
import { readWal } from "../../../etcd/wal/read-records.ts";
import { Wal } from "../../../etcd/wal/wal.ts";
import { copyDatabase, lockDatabase } from "./copy-database.ts";
import { isNewerThanV2, withoutCluster } from "./log.ts";
import { keepV2Part, removeAll } from "./v2-part.ts";

/** All paths are resolved. */
export interface BackupPlan {
  readonly snapDir: string;
  readonly walDir: string;
  readonly backupSnapDir: string;
  readonly backupWalDir: string;
  /** include v3 data, which requires a stopped member */
  readonly withV3: boolean;
  /** ids of the new member and its cluster */
  readonly memberId: bigint;
  readonly clusterId: bigint;
  readonly signal: AbortSignal;
  /** receives etcd's progress messages */
  report(text: string): void;
}

const consistentIndexKey = Buffer.from("consistent_index");
const termKey = Buffer.from("term");

/** @throws BackupError if the target is not empty; DiskError, WalError, SnapError, BboltError */
export async function backup(plan: BackupPlan): Promise<void> {
  const { backupSnapDir } = plan;
  await programDisk.makeDirectory(backupSnapDir);
  const present = await programDisk.list(backupSnapDir);
  if (present.length > 0) {
    const quoted = present.map((name) => JSON.stringify(name)).join(" ");
    throw new BackupError(
      `failed creating backup snapshot dir ${backupSnapDir}: expected ${JSON.stringify(backupSnapDir)} to be empty, got [${quoted}]`,
    );
  }
  await programDisk.list(plan.snapDir);
  const source = join(plan.snapDir, "db");
  const lock = plan.withV3
    ? await lockDatabase(source, plan.signal, () => plan.report(`waiting to acquire lock on ${source}`))
    : undefined;
  try {
    await make(plan, source);
  } finally {
    await lock?.release();
  }
}

export class BackupError extends Error {
  override readonly name = "BackupError";
}

/** Copies the database before the WAL. A running member writes the WAL first, so the copied WAL is never behind. */
async function make(plan: BackupPlan, source: string): Promise<void> {
  const snapshot = await new Snapshotter(programDisk, plan.snapDir).load();
  const { index, term } = snapshot?.metadata ?? { index: 0, term: 0 };
  const target = join(plan.backupSnapDir, "db");
  const hasDatabase = plan.withV3 || (await programDisk.exists(source));
  if (hasDatabase) await copyDatabase(source, target);
  const contents = await readWal(programDisk, plan.walDir, { index, term });
  if (!contents.snapshotFound) {
    plan.report(`Failed to find the match snapshot record {Index:${index} Term:${term}} in wal ${plan.walDir}.`);
    plan.report("etcdctl will add it back. Start auto fixing...");
  }
  const known = hasDatabase ? await writeDatabase(plan, target, contents.entries, contents.hardState, index) : 0;
  if (!hasDatabase) await writeEmptyDatabase(target, contents.hardState.commit);
  // the commit index is not synced on its own, but every applied entry was committed
  const commit = Math.max(contents.hardState.commit, Math.min(known, contents.entries.at(-1)?.index ?? 0));
  const entries = withoutCluster(contents.entries, plan.withV3, plan.report);
  const confState = snapshot === undefined ? undefined : ConfState.create({ voters: [plan.memberId] });
  if (snapshot !== undefined && confState !== undefined) {
    const data = ofNewCluster(snapshot.data, plan);
    const renewed = Snapshot.create({
      ...(data === undefined ? {} : { data }),
      metadata: SnapshotMetadata.create({ index, term, confState }),
    });
    await new Snapshotter(programDisk, plan.backupSnapDir).save(renewed);
  }
  const metadata = Metadata.encode(Metadata.create({ nodeID: plan.memberId, clusterID: plan.clusterId }));
  const wal = await Wal.create(programDisk, plan.backupWalDir, metadata);
  try {
    await wal.save({ ...contents.hardState, commit }, entries);
    await wal.saveSnapshot(WalSnapshot.create({ index, term, ...(confState === undefined ? {} : { confState }) }));
  } finally {
    await wal.close();
  }
  await programDisk.syncDirectory(plan.backupSnapDir);
}

/**
 * In a single-member cluster, every entry on disk is committed, although the WAL records that only with the next write.
 * Without this, a write that was just acknowledged would be missing from the backup.
 */
function committedAlone(backend: Backend, entries: readonly Entry[]): number {
  // the database may not have had its first commit yet; a cluster's WAL starts with its members
  const members =
    [...backend.entries("members")].length || entries.filter(({ type }) => type === EntryType.EntryConfChange).length;
  return members === 1 ? (entries.at(-1)?.index ?? 0) : 0;
}

/** @returns the newest entry that is known to be committed */
async function writeDatabase(
  plan: BackupPlan,
  target: string,
  entries: readonly Entry[],
  hardState: HardState,
  snapshotIndex: number,
): Promise<number> {
  const backend = await openBackend(programDisk, nodeClock, target);
  const applied = Number(backend.get("meta", consistentIndexKey)?.readBigUInt64BE(0) ?? 0n);
  const commit = Math.max(hardState.commit, applied, snapshotIndex, committedAlone(backend, entries));
  let empty = false;
  try {
    if (!plan.withV3) {
      empty = !(await keepV2Part(
        backend,
        entries.filter((entry) => entry.index > applied && entry.index <= commit),
      ));
      backend.put("meta", consistentIndexKey, uint64(commit));
      const term = entries.findLast((entry) => entry.index <= commit)?.term;
      if (term !== undefined && backend.get("meta", termKey) !== undefined) backend.put("meta", termKey, uint64(term));
    }
    for (const bucket of ["members", "members_removed", "cluster"] as const) removeAll(backend, bucket);
    // without a snapshot the member adds itself when it is started
    if (snapshotIndex > 0 && !empty) saveMember(backend, memberOf(plan));
    await backend.commit();
  } finally {
    await backend.close();
  }
  if (empty) {
    await programDisk.remove(target);
    await writeEmptyDatabase(target, commit);
  }
  return commit;
}

async function writeEmptyDatabase(target: string, commit: number): Promise<void> {
  const backend = await openBackend(programDisk, nodeClock, target);
  try {
    backend.put("meta", consistentIndexKey, uint64(commit));
    await backend.commit();
  } finally {
    await backend.close();
  }
}

/** The only member of the new cluster, with 3.5's placeholder values until `--force-new-cluster` sets its addresses. */
function memberOf({ memberId }: BackupPlan): Member {
  return {
    id: memberId,
    name: "",
    peerUrls: ["http://use-flag--force-new-cluster:2080"],
    clientUrls: [],
    isLearner: false,
  };
}

/**
 * A snapshot's v2 store with the old members replaced by the new one, as in 3.5; otherwise a member started alone would
 * have to remove the last voter. A cluster version that is too new for 3.4 is also removed; newer members do not read
 * it here.
 */
function ofNewCluster(data: Buffer | undefined, plan: BackupPlan): Buffer | undefined {
  if (data === undefined || data.length === 0) return data;
  const store = parseGoJson(data.toString());
  const root = isGoJsonObject(store) ? store.Root : undefined;
  const top = childrenOf(root);
  const own = top?.["0"];
  const kept = childrenOf(own);
  if (
    !isGoJsonObject(store) ||
    !isGoJsonObject(root) ||
    top === undefined ||
    !isGoJsonObject(own) ||
    kept === undefined
  )
    return data;
  const fresh = childrenOf(childrenOf(newStore(plan))?.["0"]);
  const { version, ...others } = kept;
  const isOld = isGoJsonObject(version) && typeof version.Value === "string" && !isNewerThanV2(version.Value);
  const children = { ...others, members: fresh?.members ?? null, ...(isOld ? { version } : {}) };
  return Buffer.from(
    stringifyGoJson({ ...store, Root: { ...root, Children: { ...top, "0": { ...own, Children: children } } } }),
  );
}

function newStore(plan: BackupPlan): GoJson | undefined {
  const data = encodeV2Snapshot({
    members: new Map([[plan.memberId, memberOf(plan)]]),
    removed: new Set(),
    version: undefined,
  });
  const store = parseGoJson(data.toString());
  return isGoJsonObject(store) ? store.Root : undefined;
}

function childrenOf(node: GoJson | undefined): GoJsonObject | undefined {
  return isGoJsonObject(node) && isGoJsonObject(node.Children) ? node.Children : undefined;
}

function uint64(value: number): Buffer {
  const bytes = Buffer.allocUnsafe(8);
  bytes.writeBigUInt64BE(BigInt(value));
  return bytes;
}
