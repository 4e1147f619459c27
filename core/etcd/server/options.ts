/**
 * A member's validated configuration, from the flags, environment and configuration file of `bin/etcd`. Durations are
 * in milliseconds and sizes in bytes. Defaults are etcd's (server/embed/config.go).
 */

export interface MemberOptions {
  /** the etcd version to behave as, such as "3.7.4": toward clients and peers, and in the data it writes and accepts */
  readonly version: string;
  readonly name: string;
  readonly dataDir: string;
  /** undefined: <data-dir>/member/wal */
  readonly walDir: string | undefined;
  readonly listenPeerUrls: readonly string[];
  readonly listenClientUrls: readonly string[];
  readonly advertisePeerUrls: readonly string[];
  readonly advertiseClientUrls: readonly string[];
  /** peer URLs by member name, as in --initial-cluster */
  readonly initialCluster: ReadonlyMap<string, readonly string[]>;
  readonly initialClusterToken: string;
  /** --initial-cluster-state new */
  readonly newCluster: boolean;
  readonly forceNewCluster: boolean;

  readonly heartbeatMs: number;
  readonly electionMs: number;
  /** read and write timeouts of peer streams; absent: 5 s, which is the minimum */
  readonly raftReadMs?: number;
  readonly raftWriteMs?: number;
  readonly initialElectionTickAdvance: boolean;
  readonly preVote: boolean;
  readonly strictReconfigCheck: boolean;
  readonly maxLearners: number;

  readonly snapshotCount: number;
  readonly snapshotCatchupEntries: number;
  /** 0: keep all */
  readonly maxSnapshots: number;
  readonly maxWals: number;
  readonly unsafeNoFsync: boolean;

  /** 0: the default of 2 GiB; negative: no quota */
  readonly quotaBackendBytes: number;
  /** 0: the backend's default */
  readonly backendBatchIntervalMs: number;
  readonly backendBatchLimit: number;
  readonly maxTxnOps: number;
  readonly maxRequestBytes: number;
  readonly maxConcurrentStreams: number;

  readonly autoCompaction: AutoCompaction | undefined;
  readonly compactionBatchLimit: number;
  readonly compactionSleepMs: number;

  readonly initialCorruptCheck: boolean;
  /** 0: no periodic check */
  readonly corruptCheckMs: number;
  /** undefined: no check of compaction hashes */
  readonly compactHashCheckMs: number | undefined;
  readonly downgradeCheckMs: number;

  /** --auth-token: "simple", "jwt,...", or "" */
  readonly authToken: string;
  readonly bcryptCost: number;
  /** the TTL of simple tokens; 0: 300 */
  readonly authTokenTtlSeconds: number;

  readonly warningApplyMs: number;
  /** feature gates by name, including the groups AllAlpha and AllBeta */
  readonly gates: Readonly<Record<string, boolean>>;
  readonly bootstrapDefragThresholdBytes: number;
}

/** Feature gates that are beta; the others are alpha. */
export const BETA_GATES: readonly string[] = ["TxnModeWriteWithSharedBuffer", "FastLeaseKeepAlive"];

export type AutoCompaction =
  | { readonly mode: "periodic"; readonly retentionMs: number }
  | { readonly mode: "revision"; readonly retention: number };

/** Oldest cluster version that a member can join. */
export const MIN_CLUSTER_VERSION = "3.0.0";

/** The election timeout in ticks. */
export function electionTicks(options: MemberOptions): number {
  return Math.floor(options.electionMs / options.heartbeatMs);
}

/** The request timeout: 5 s for queueing, disk and network, plus two election timeouts. */
export function requestTimeoutMs(options: MemberOptions): number {
  return 5000 + 2 * electionTicks(options) * options.heartbeatMs;
}
