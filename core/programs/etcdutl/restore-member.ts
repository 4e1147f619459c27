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

/** So little is written on the spot, into a file that has the room. */
const COPY_BYTES = 64 * 1024;
/**
 * Both meta pages, of the largest size. They are written last: the copy has its whole length from the start, and is not
 * to open with holes.
 */
const HEAD_BYTES = 2 * 64 * 1024;
/** Handed to the disk while the next so many come. */
const SYNC_BYTES = 8 * 1024 * 1024;

/** The snapshot is damaged, or no snapshot. */
export class SnapshotError extends Error {}

export interface RestorePlan {
  readonly snapshot: string;
  readonly snapDir: string;
  readonly walDir: string;
  /** of the new cluster */
  readonly members: readonly Member[];
  /** whose data-dir it is */
  readonly self: Member;
  readonly skipHashCheck: boolean;
  /** how much the last revision grows */
  readonly bump: number;
}

/** Told what is done, as it is done. */
export type ProgressLog = (message: string, fields?: Readonly<Record<string, unknown>>) => void;

const number64 = (value: number): Buffer => {
  const bytes = Buffer.alloc(8);
  bytes.writeBigUInt64BE(BigInt(value));
  return bytes;
};

/**
 * The SHA-256 of the first `length` bytes, which are copied. Only the syncs go to other threads: with reads and writes
 * there it is no quicker, and on a busy machine slower by half.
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
    // a failure is told where it is awaited
    syncing.catch(() => undefined);
  }
  await syncing;
  await copy.write(head, 0);
  return digest.digest();
}

/** Copies the file without its digest, checking it on the way. */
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
    // what is not durable yet becomes so with the commit that makes it another cluster's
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

/** New members in the database, and the marks of a log of n entries. */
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
    // no cluster version, as etcd writes it: the new cluster decides its own, and an older member may be in it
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
