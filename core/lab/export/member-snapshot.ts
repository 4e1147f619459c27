/**
 * Makes a snapshot from a member's files, without running it: copies the database and applies the entries that are only
 * in the WAL. So it needs no quorum and no password, and connects to nothing.
 */
import { createHash } from "node:crypto";
import { constants, createWriteStream } from "node:fs";
import { copyFile } from "node:fs/promises";
import { pipeline } from "node:stream/promises";
import { isSince37 } from "../../base/platform/etcd-versions.ts";
import { nodeClock } from "../../base/platform/node/clock.ts";
import { nodeDisk } from "../../base/platform/node/disk.ts";
import { EtcdError } from "../../base/proto/errors.ts";
import { AlarmType } from "../../base/proto/gen/etcdserverpb.ts";
import { ConfChange, EntryType } from "../../base/proto/gen/raftpb.ts";
import { AlarmStore } from "../../etcd/apply/alarm-store.ts";
import { createApplier } from "../../etcd/apply/applier.ts";
import { Quota } from "../../etcd/apply/quota.ts";
import { AuthStore } from "../../etcd/auth/auth-store.ts";
import { NoTokens } from "../../etcd/auth/tokens.ts";
import type { Backend } from "../../etcd/backend/backend.ts";
import { openBackend } from "../../etcd/backend/open-backend.ts";
import { Lessor } from "../../etcd/lease/lessor.ts";
import { Cluster } from "../../etcd/membership/cluster.ts";
import { openStore } from "../../etcd/mvcc/store.ts";
import { decodeRequest } from "../../etcd/server/consensus/apply-loop.ts";
import { consistentIndexOf } from "../../etcd/server/storage/meta-bucket.ts";
import { stableRead } from "../disk/stable-read.ts";
import type { HostSettings } from "./host-settings.ts";
import { type MemberLog, readMemberLog } from "./member-log.ts";

/** etcd's minimum with the default election timeout. */
const LEASE_SECONDS_MIN = 2;

/**
 * @param copy a path for the temporary copy of the database
 * @returns whether alarms were cleared: they name members that the new cluster does not have
 */
export async function snapshotMember(member: HostSettings, copy: string, target: string): Promise<boolean> {
  await stableRead(member.database, () => copyFile(member.database, copy, constants.COPYFILE_FICLONE));
  const backend = await openBackend(nodeDisk, nodeClock, copy);
  try {
    const applied = consistentIndexOf(backend);
    const log = await readMemberLog(member.wal, applied);
    if (log.entries.length < log.last.index - applied) throw new Error(`its WAL lacks entries after index ${applied}`);
    const alarms = new AlarmStore(backend);
    await replay(backend, alarms, log, member);
    if (alarms.list(AlarmType.CORRUPT).some(({ memberID }) => memberID === log.memberId))
      throw new Error("it has a CORRUPT alarm");
    const raised = alarms.list(AlarmType.NONE);
    for (const { memberID, alarm } of raised) alarms.deactivate(memberID, alarm);
    await backend.commit();
    await pipeline(withDigest(backend), createWriteStream(target, { mode: 0o600 }));
    return raised.length > 0;
  } finally {
    await backend.close();
  }
}

/**
 * Applies every entry, as the member would after winning an election. The stored commit index is no limit, because it
 * is not synced and can be behind an acknowledged write.
 */
async function replay(backend: Backend, alarms: AlarmStore, log: MemberLog, member: HostSettings): Promise<void> {
  if (log.entries.length === 0) return;
  const { clusterId, memberId: localId } = log;
  const maxLearners = Number(member.settings.get("max-learners") ?? 1);
  const cluster = new Cluster({ clusterId, localId, maxLearners }, backend);
  const lessor = new Lessor({ backend, clock: nodeClock, minTtlSeconds: LEASE_SECONDS_MIN });
  const store = await openStore({ backend, clock: nodeClock, leases: lessor });
  const auth = new AuthStore({ backend, tokens: new NoTokens(), log: () => undefined });
  try {
    const quota = new Quota(Number(member.settings.get("quota-backend-bytes")) || 0);
    const since37 = isSince37(member.release);
    const applier = createApplier({ since37, store, lessor, cluster, alarms, quota, auth, backend: () => backend });
    for (const { type, data, index, term } of log.entries) {
      if (data === undefined || data.length === 0) continue;
      if (type === EntryType.EntryConfChange) changeMembers(cluster, ConfChange.decode(data));
      else {
        const request = decodeRequest(data);
        if (request !== undefined) applier.apply(request, index, term, true);
      }
    }
  } finally {
    auth.close();
    lessor.close();
    store.close();
  }
}

function changeMembers(cluster: Cluster, change: ConfChange): void {
  try {
    cluster.validate(change);
  } catch (error) {
    // The members rejected it too.
    if (error instanceof EtcdError) return;
    throw error;
  }
  cluster.apply(change, true);
}

async function* withDigest(backend: Backend): AsyncGenerator<Buffer> {
  const snapshot = await backend.snapshot();
  const digest = createHash("sha256");
  try {
    for await (const chunk of snapshot.read()) {
      digest.update(chunk);
      yield chunk;
    }
    yield digest.digest();
  } finally {
    snapshot.release();
  }
}
