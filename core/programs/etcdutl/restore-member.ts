/**
 * Creates the data directory of one member of a new cluster from a snapshot file (etcd
 * etcdutl/snapshot/v3_snapshot.go). The database is copied without its digest and given the new membership. The WAL and
 * the .snap file describe a cluster whose members were all added at bootstrap.
 */
import { DIGEST_BYTES, hasDigest } from "../../base/platform/snapshot-digest.ts";
import { idHex } from "../../base/proto/id-hex.ts";
import { createHash } from "node:crypto";
import { join } from "node:path";
import { openBackend } from "../../etcd/backend/open-backend.ts";
import { Database } from "../../etcd/bbolt/database.ts";
import { clearMembers, saveMember } from "../../etcd/membership/cluster-records.ts";
import { computeClusterId } from "../../etcd/membership/ids.ts";
import { encodeMember, type Member } from "../../etcd/membership/member.ts";
import { encodeV2Snapshot } from "../../etcd/membership/v2-snapshot.ts";
import { mustBeRevision } from "../../etcd/mvcc/restore-keyspace.ts";
import { encodeRevision, mainOf } from "../../etcd/mvcc/revision.ts";
import type { Clock } from "../../base/platform/clock.ts";
import type { Disk, DiskFile } from "../../base/platform/disk.ts";
import * as raftpb from "../../base/proto/gen/raftpb.ts";
import { Metadata } from "../../base/proto/gen/v2pb.ts";
import { Snapshotter } from "../../etcd/snap/snapshotter.ts";
import { Snapshot as WalSnapshot } from "../../base/proto/gen/walpb.ts";
import { Wal } from "../../etcd/wal/wal.ts";

/** Small enough to write synchronously into a preallocated file. */
const COPY_BYTES = 64 * 1024;
/**
 * Both meta pages at the largest page size. They are written last, because the copy has its full length from the start
 * and must not open while it has holes.
 */
const HEAD_BYTES = 2 * 64 * 1024;
/** A sync starts after this many bytes, and runs while the next ones are copied. */
const SYNC_BYTES = 8 * 1024 * 1024;

/** The file is a damaged snapshot or not a snapshot. */
export class SnapshotError extends Error {}

export interface RestorePlan {
  readonly snapshot: string;
  readonly snapDir: string;
  readonly walDir: string;
  /** the members of the new cluster */
  readonly members: readonly Member[];
  /** the member that owns the data directory */
  readonly self: Member;
  readonly skipHashCheck: boolean;
  /** the amount to add to the latest revision */
  readonly bump: number;
}

/** Receives progress messages. */
export type ProgressLog = (message: string, fields?: Readonly<Record<string, unknown>>) => void;

const number64 = (value: number): Buffer => {
  const bytes = Buffer.alloc(8);
  bytes.writeBigUInt64BE(BigInt(value));
  return bytes;
};

/**
 * Copies the first `length` bytes and returns their SHA-256. Only syncs run on other threads: moving reads and writes
 * there is no faster, and half again as slow on a busy machine.
 */
async function copyHashing(source: DiskFile, copy: DiskFile, length: number): Promise<Buffer> {
  const digest = createHash("sha256");
  const room = Buffer.allocUnsafeSlow(COPY_BYTES);
  const head: Buffer[] = [];
  let syncing = Promise.resolve();
  await copy.allocate(length);
  for (let offset = 0; offset < length; offset += COPY_BYTES) {
    const bytes = room.subarray(0, length - offset);
    const count = source.readSync(bytes, offset);
    if (count < bytes.length)
      throw new SnapshotError(`${source.path}: unexpected end at offset ${offset + count}, expected ${length} bytes`);
    digest.update(bytes);
    if (offset < HEAD_BYTES) head.push(Buffer.from(bytes));
    else await copy.write([bytes], offset);
    if (offset === 0 || offset % SYNC_BYTES !== 0) continue;
    await syncing;
    syncing = copy.datasync();
    // a failure is reported where the promise is awaited
    syncing.catch(() => undefined);
  }
  await syncing;
  await copy.write(head, 0);
  return digest.digest();
}

/** Copies the file without its digest, and verifies the digest. */
async function copyDatabase(disk: Disk, plan: RestorePlan, target: string): Promise<void> {
  const source = await disk.open(plan.snapshot, "read");
  const copy = await disk.open(target, "create");
  try {
    const size = source.size();
    const withDigest = hasDigest(size);
    if (!withDigest && !plan.skipHashCheck)
      throw new SnapshotError("snapshot missing hash but --skip-hash-check=false");
    const length = withDigest ? size - DIGEST_BYTES : size;
    const got = await copyHashing(source, copy, length);
    if (withDigest && !plan.skipHashCheck) {
      const expected = Buffer.alloc(DIGEST_BYTES);
      await source.read(expected, length);
      if (!got.equals(expected))
        throw new SnapshotError(`expected sha256 [${[...expected].join(" ")}], got [${[...got].join(" ")}]`);
    }
    // the remaining data becomes durable with the commit that writes the new membership
  } finally {
    await source.close();
    await copy.close();
  }
}

/** The last revision of the database at `path`. */
export async function lastRevision(disk: Disk, path: string): Promise<number> {
  const database = await Database.open(disk, path, { readOnly: true });
  try {
    const transaction = database.beginRead();
    try {
      const cursor = transaction.bucket(Buffer.from("key"))?.cursor();
      if (cursor?.last() !== true) return 0;
      mustBeRevision("key", cursor.key, cursor.key);
      return mainOf(cursor.key);
    } finally {
      transaction.rollback();
    }
  } finally {
    await database.close();
  }
}

/** Writes the new members to the database, and the index and term for a log of n entries. */
async function rewriteDatabase(
  disk: Disk,
  clock: Clock,
  plan: RestorePlan,
  path: string,
  say: ProgressLog,
): Promise<void> {
  say("Trimming membership information from the backend...");
  const latest = plan.bump > 0 ? await lastRevision(disk, path) : 0;
  const backend = await openBackend(disk, clock, path);
  try {
    clearMembers(backend);
    for (const member of plan.members) saveMember(backend, member);
    if (plan.bump > 0) {
      const bumped = latest + plan.bump;
      say("bumping latest revision", {
        "latest-revision": latest,
        "bump-amount": plan.bump,
        "new-latest-revision": bumped,
      });
      say("marking revision compacted", { revision: bumped });
      const revision = encodeRevision(bumped, 0);
      backend.put("key", revision, Buffer.alloc(0));
      backend.put("meta", Buffer.from("scheduledCompactRev"), revision);
    }
    backend.put("meta", Buffer.from("consistent_index"), number64(plan.members.length));
    backend.put("meta", Buffer.from("term"), number64(1));
    await backend.commit();
  } finally {
    await backend.close();
  }
}

async function writeLog(disk: Disk, plan: RestorePlan): Promise<void> {
  const ids = plan.members.map((member) => member.id);
  const count = ids.length;
  const metadata = Metadata.encode(Metadata.create({ nodeID: plan.self.id, clusterID: computeClusterId(ids) }));
  const wal = await Wal.create(disk, plan.walDir, metadata);
  try {
    const entries = plan.members.map((member, position) =>
      raftpb.Entry.create({
        type: raftpb.EntryType.EntryConfChange,
        term: 1,
        index: position + 1,
        data: raftpb.ConfChange.encode(
          raftpb.ConfChange.create({
            type: raftpb.ConfChangeType.ConfChangeAddNode,
            nodeId: member.id,
            context: encodeMember(member),
          }),
        ),
      }),
    );
    await wal.save(raftpb.HardState.create({ term: 1, vote: ids[0]!, commit: count }), entries);
    const confState = raftpb.ConfState.create({ voters: ids });
    // no cluster version, as in etcd: the new cluster determines its own, and may include an older member
    const data = encodeV2Snapshot({
      members: new Map(plan.members.map((member) => [member.id, member])),
      removed: new Set(),
      version: undefined,
    });
    const snapshot = raftpb.Snapshot.create({
      data,
      metadata: raftpb.SnapshotMetadata.create({ index: count, term: 1, confState }),
    });
    await new Snapshotter(disk, plan.snapDir).save(snapshot);
    await wal.saveSnapshot(WalSnapshot.create({ index: count, term: 1, confState }));
  } finally {
    await wal.close();
  }
}

/** @throws SnapshotError, or DiskError */
export async function restoreMember(disk: Disk, clock: Clock, plan: RestorePlan, say: ProgressLog): Promise<void> {
  await disk.makeDirectory(plan.snapDir);
  const database = join(plan.snapDir, "db");
  await copyDatabase(disk, plan, database);
  await rewriteDatabase(disk, clock, plan, database, say);
  for (const member of plan.members) {
    say("added member", {
      "cluster-id": idHex(computeClusterId(plan.members.map((one) => one.id))),
      "local-member-id": "0",
      "added-peer-id": idHex(member.id),
      "added-peer-peer-urls": member.peerUrls,
      "added-peer-is-learner": false,
    });
  }
  await writeLog(disk, plan);
  await disk.syncDirectory(plan.snapDir);
}
