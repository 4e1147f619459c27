/** The options of every simulated member: etcd's defaults, except that snapshots are frequent. */
import type { MemberOptions } from "../../../core/etcd/server/options.ts";
import { ETCD_VERSION } from "../../../core/base/platform/etcd-versions.ts";

/** Host m300 has the address 127.0.2.44, like a lab host. Names would need a real DNS lookup. */
function addressOf(name: string): string {
  const number = Number(name.slice(1));
  return `127.0.${1 + (number >> 8)}.${number & 255}`;
}

export function nameAt(address: string): string {
  const [, , high, low] = address.split(".").map(Number);
  return `m${(high! - 1) * 256 + low!}`;
}

export const peerUrl = (name: string): string => `http://${addressOf(name)}:2380`;

/** @param founders the initial members of a new cluster */
export function memberOptions(name: string, founders: readonly string[]): MemberOptions {
  return {
    version: ETCD_VERSION,
    name,
    dataDir: "/data",
    walDir: undefined,
    listenPeerUrls: [peerUrl(name)],
    listenClientUrls: [],
    advertisePeerUrls: [peerUrl(name)],
    advertiseClientUrls: [`http://${addressOf(name)}:2379`],
    initialCluster: new Map(founders.map((founder) => [founder, [peerUrl(founder)]])),
    initialClusterToken: "simulated",
    newCluster: true,
    forceNewCluster: false,
    heartbeatMs: 100,
    electionMs: 1000,
    initialElectionTickAdvance: true,
    preVote: true,
    strictReconfigCheck: true,
    maxLearners: 1,
    snapshotCount: 50,
    snapshotCatchupEntries: 5,
    maxSnapshots: 5,
    maxWals: 5,
    unsafeNoFsync: false,
    quotaBackendBytes: 0,
    backendBatchIntervalMs: 0,
    backendBatchLimit: 0,
    maxTxnOps: 128,
    maxRequestBytes: 1_572_864,
    maxConcurrentStreams: 1000,
    autoCompaction: undefined,
    compactionBatchLimit: 0,
    compactionSleepMs: 0,
    initialCorruptCheck: false,
    corruptCheckMs: 0,
    compactHashCheckMs: undefined,
    downgradeCheckMs: 5000,
    authToken: "simple",
    bcryptCost: 10,
    authTokenTtlSeconds: 300,
    warningApplyMs: 100,
    gates: {},
    bootstrapDefragThresholdBytes: 0,
  };
}
