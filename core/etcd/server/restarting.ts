/**
 * Where a member goes on that has been here before (server/etcdserver/bootstrap.go, server/etcdserver/api/membership):
 * from its database, its snapshot and its log, which need not be equally far.
 */
import { readStorageVersion, saveMember } from "../membership/cluster-records.ts";
import { logMembership } from "../membership/log-membership.ts";
import { formatMember } from "../membership/member.ts";
import { applyV2Request } from "../membership/v2-request.ts";
import { decodeV2Snapshot } from "../membership/v2-snapshot.ts";
import {
  ConfChange,
  ConfState,
  type Entry,
  EntryType,
  HardState,
  Snapshot,
  SnapshotMetadata,
} from "../../base/proto/gen/raftpb.ts";
import { Request } from "../../base/proto/gen/v2pb.ts";
import { MemoryStorage } from "../raft/index.ts";
import type { WalContents } from "../wal/read-records.ts";
import type { Wal } from "../wal/wal.ts";
import { decodeRequest } from "./applying.ts";
import { consistentIndexOf, consistentTermOf } from "./database-marks.ts";
import { forceNewCluster } from "./force-new-cluster.ts";
import { BootstrapError } from "./joining.ts";
import { type Log, hex } from "./log.ts";
import type { OpenFiles } from "./member-files.ts";
import { clusterVersionOf, compareVersions, parseVersion } from "./semver.ts";
import type { MemberState } from "./state.ts";
import { minorOf } from "../../base/platform/etcd-versions.ts";

interface Identity {
  readonly memberId: bigint;
  readonly clusterId: bigint;
}

export interface Beginning {
  /** at its snapshot, still without entries */
  readonly storage: MemoryStorage;
  /** behind the snapshot */
  entries: readonly Entry[];
  hardState: HardState;
  readonly legacy: boolean;
  readonly appliedIndex: number;
  readonly confState: ConfState;
}

/**
 * Where a restarted member goes on. The database is the authority: what it has is applied and was committed, even where
 * the hard state, whose commit index is not synced by itself, says less. A database of 3.4 is none for membership: that
 * stands in the snapshot, and configuration changes behind it are taken up again.
 */
export function whereToGoOn(
  state: MemberState,
  files: OpenFiles,
  contents: WalContents | undefined,
  maxLearners: number,
  log: Log,
): Beginning {
  const storage = new MemoryStorage();
  if (contents === undefined)
    return {
      storage,
      entries: [],
      hardState: HardState.create(),
      legacy: false,
      appliedIndex: 0,
      confState: ConfState.create(),
    };
  const { snapshot } = files;
  const { index = 0, term = 0 } = snapshot?.metadata ?? {};
  const consistent = consistentIndexOf(files.backend);
  const legacy = consistent > 0 && consistentTermOf(files.backend) === undefined;
  if (legacy && snapshot?.data !== undefined && snapshot.data.length > 0) {
    log.info("recovering membership from the snapshot of an older version", { "snapshot-index": index });
    state.cluster.recoverFromV2(decodeV2Snapshot(snapshot.data));
  } else if (snapshot?.data !== undefined && snapshot.data.length > 0) {
    takeUpPromotions(state, snapshot.data, log);
  }
  // a database may know more than the log's end only where its writer applied before its own disk had the entry
  const lastIndex = contents.entries.at(-1)?.index ?? index;
  const appliedIndex = legacy ? index : Math.min(Math.max(consistent, index), lastIndex);
  if (!legacy) {
    const old = readStorageVersion(files.backend) === undefined;
    for (const entry of contents.entries) {
      if (entry.index > appliedIndex) break;
      meetPromotionAgain(state, entry, log);
      if (old) refuseV2Writes(state, entry);
    }
    // looking through them must not bring back what they once said, such as the version before a downgrade
    if (old) state.cluster.restore(files.backend);
  }
  const confState = legacy
    ? (snapshot?.metadata.confState ?? ConfState.create())
    : withinReach(state, logMembership(snapshot, contents.entries, appliedIndex, maxLearners), consistent);
  storage.applySnapshot(Snapshot.create({ metadata: SnapshotMetadata.create({ index, term, confState }) }));
  const hardState = { ...contents.hardState, commit: Math.max(contents.hardState.commit, appliedIndex) };
  return { storage, entries: contents.entries, hardState, legacy, appliedIndex, confState };
}

/**
 * Members by the word of the log, without those that the database does not know: they have no URL and could never vote. A copy made by v2's
 * `backup` has such ones, of the cluster that it was taken of.
 */
function withinReach({ cluster }: MemberState, { voters, learners }: ConfState, consistent: number): ConfState {
  const isKnown = (id: bigint): boolean =>
    consistent === 0 || id === cluster.localId || cluster.member(id) !== undefined;
  return ConfState.create({ voters: voters.filter(isKnown), learners: learners.filter(isKnown) });
}

/** etcd's words (membership/cluster.go, PromoteMember) */
const PROMOTION_MET_AGAIN = {
  forced: "Forcibly apply member promotion request in v3store",
  known: "ignore already promoted member in v3store",
  absent: "Skipped forcibly promoting non-existent member in v3store",
} as const;

/** An entry of the log that the database has: a promotion among them may be missing there all the same (etcd issue 19557). */
function meetPromotionAgain(state: MemberState, entry: Entry, log: Log): void {
  if (entry.type !== EntryType.EntryConfChange) return;
  const change = ConfChange.decode(entry.data ?? Buffer.alloc(0));
  const outcome = state.cluster.catchUpPromotion(change);
  if (outcome !== undefined) log.info(PROMOTION_MET_AGAIN[outcome], { "promoted-member-id": hex(change.nodeId) });
}

/** A log of 3.5 may hold writes of v2 users, which 3.6 does not take over. @throws MembershipError in etcd's words */
function refuseV2Writes(state: MemberState, { type, data }: Entry): void {
  if (type !== EntryType.EntryNormal || data === undefined || data.length === 0 || decodeRequest(data) !== undefined)
    return;
  applyV2Request(state.cluster, Request.decode(data), false);
}

/** `--force-new-cluster`: rewrites the end of the log, on disk and in memory. */
export async function forceAlone(
  state: MemberState,
  beginning: Beginning,
  { memberId, clusterId }: Identity,
  contents: WalContents,
  wal: Wal,
  log: Log,
): Promise<void> {
  const { hardState, appliedIndex, confState } = beginning;
  const forced = forceNewCluster(memberId, contents.entries, appliedIndex, confState, hardState);
  const dropped = contents.entries.length - (forced.entries.length - forced.added.length);
  if (dropped > 0) {
    log.info("discarding uncommitted WAL entries", {
      "entry-index": hardState.commit + 1,
      "commit-index-from-wal": hardState.commit,
      "number-of-discarded-entries": dropped,
    });
  }
  state.consistentIndex.cutTo(hardState.commit, contents.entries.at(-1)?.term ?? hardState.term);
  beginning.entries = forced.entries;
  beginning.hardState = { ...hardState, commit: forced.commit };
  await wal.save(beginning.hardState, forced.added);
  log.info("forcing restart member", {
    "cluster-id": hex(clusterId),
    "local-member-id": hex(memberId),
    "wal-commit-index": contents.hardState.commit,
    "commit-index": forced.commit,
  });
}

/** A promotion that earlier versions had in the snapshot only (etcd issue 19557). */
function takeUpPromotions({ cluster, backend }: MemberState, data: Buffer, log: Log): void {
  const { members } = decodeV2Snapshot(data);
  const promoted = cluster.members().filter(({ id, isLearner }) => isLearner && members.get(id)?.isLearner === false);
  for (const member of promoted) {
    const voter = { ...member, isLearner: false };
    log.warn("Syncing member in v3store", { member: formatMember(voter) });
    saveMember(backend, voter);
  }
  if (promoted.length > 0) cluster.restore(backend);
}

/**
 * What a restarted member knows of its cluster.
 * @param confState who belongs by the word of the log
 * @param own version of this program
 * @throws BootstrapError the cluster runs in a version newer than this program
 * @throws UnknownMember
 */
export function tellRecovered(
  { cluster }: MemberState,
  { memberId, clusterId }: Identity,
  confState: ConfState,
  own: string,
  log: Log,
): void {
  const { enabled, targetVersion } = cluster.downgradeInfo();
  if (enabled)
    log.info("cluster is downgrading to target version", {
      "target-cluster-version": targetVersion,
      "current-server-version": own,
    });
  const version = cluster.version();
  refuseDowngrade(version, own, log);
  if (version !== undefined) log.info("enabled capabilities for version", { "cluster-version": minorOf(version) });
  for (const { id, peerUrls, isLearner } of cluster.members()) {
    log.info("recovered/added member from store", {
      "cluster-id": hex(clusterId),
      "local-member-id": hex(memberId),
      "recovered-remote-peer-id": hex(id),
      "recovered-remote-peer-urls": peerUrls,
      "recovered-remote-peer-is-learner": isLearner,
    });
  }
  if (version !== undefined) log.info("set cluster version from store", { "cluster-version": minorOf(version) });
  if (belongs(memberId, confState) && cluster.member(memberId) === undefined && !cluster.isRemoved(memberId))
    throw new UnknownMember(memberId, clusterId);
}

/** A new cluster's member finds a database that was in use, and not by it: a restore was cut off. @throws UnknownMember */
export function refuseForeignDatabase({ cluster, backend }: MemberState, { memberId, clusterId }: Identity): void {
  if (consistentIndexOf(backend) > 0 && cluster.member(memberId) === undefined)
    throw new UnknownMember(memberId, clusterId);
}

/** Whether a member is one by the word of the log. */
export function belongs(id: bigint, { voters, learners }: ConfState): boolean {
  return voters.includes(id) || learners.includes(id);
}

/**
 * The log, or the command line, says that this member belongs to the cluster, and the database has never heard of it: it is another cluster's.
 * etcd elects it and panics with these words when it tells its name.
 */
class UnknownMember extends Error {
  override readonly name = "UnknownMember";
  readonly code = "server.unknown_member";

  constructor(
    readonly memberId: bigint,
    readonly clusterId: bigint,
  ) {
    super("failed to update; member unknown");
  }
}

/** A cluster that runs in a newer version than this program cannot go on with it. @throws BootstrapError */
export function refuseDowngrade(version: string | undefined, ownVersion: string, log: Log): void {
  const cluster = parseVersion(version);
  const own = clusterVersionOf(parseVersion(ownVersion)!);
  if (cluster === undefined || compareVersions(own, cluster) >= 0) return;
  const text = "invalid downgrade; server version is lower than determined cluster version";
  log.error(text, {
    "current-server-version": `${own.major}.${own.minor}.0`,
    "determined-cluster-version": `${cluster.major}.${cluster.minor}`,
  });
  throw new BootstrapError(text);
}
