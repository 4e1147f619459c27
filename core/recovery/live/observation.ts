/** What was read from a cluster. It is plain data, so the rules can be tested on recorded observations. */
import type { Unavailable } from "../findings/index.ts";

export interface Failure {
  /** network: nothing answered. tls, auth: something answered, so the member may be healthy. */
  readonly kind: "network" | "tls" | "auth";
  readonly cause: string;
  readonly fix: string;
}

/** IDs are hexadecimal, as etcdctl prints them. */
export interface Status {
  readonly clusterId: string;
  readonly memberId: string;
  /** "" if the member has none */
  readonly leaderId: string;
  readonly version: string;
  readonly isLearner: boolean;
  readonly term: number;
  readonly revision: number;
  readonly committedIndex: number;
  readonly appliedIndex: number;
  readonly databaseBytes: number;
  readonly inUseBytes: number;
  /** 0 before etcd 3.6; negative if the quota is disabled */
  readonly quotaBytes: number;
  /** the minor version of a downgrade that is enabled; "" if none is, and before etcd 3.6 */
  readonly downgradeTo: string;
  /** the member ID is "0" if etcd could not tell which member it is */
  readonly alarms: readonly { readonly type: string; readonly memberId: string }[];
}

export type Position = Pick<Status, "revision" | "committedIndex" | "appliedIndex">;

export interface KeyHash {
  readonly hash: number;
  readonly revision: number;
  readonly compactRevision: number;
}

export interface ListedMember {
  readonly id: string;
  /** "" until it has started */
  readonly name: string;
  readonly peerUrls: readonly string[];
  readonly clientUrls: readonly string[];
  readonly isLearner: boolean;
}

/** Cumulative counts by upper bound in seconds, ascending. The last count is that of all samples. */
export type Histogram = readonly (readonly [bound: number, count: number])[];

export interface Metrics {
  /** undefined if they are not etcd's */
  readonly memberId: string | undefined;
  /** the IDs of the peers that it is connected to */
  readonly activePeers: readonly string[];
  readonly leaderChanges: number | undefined;
  readonly startedAtMs: number | undefined;
  readonly quotaBytes: number | undefined;
  readonly walFsync: Histogram;
  readonly backendCommit: Histogram;
  /** by the ID of the peer */
  readonly peerRoundTrip: Readonly<Record<string, Histogram>>;
}

export interface Sample {
  readonly status: Status;
  /** undefined if it gave none, as a learner never does */
  readonly members: readonly ListedMember[] | undefined;
}

export interface Answer extends Sample {
  readonly endpoint: string;
  /** Every member gave this sample before any member gave its final one. */
  readonly earlier: Sample;
  /** "" if a linearizable read succeeded, else why it failed; undefined for a learner, which serves none */
  readonly readError: string | undefined;
  readonly metrics: Metrics | Unavailable;
  /** from all of its Status responses, each of which was requested after the previous one had arrived */
  readonly positions: readonly Position[];
  /** undefined if it was not asked for one */
  readonly hash: KeyHash | Unavailable | undefined;
}

/** How a command in a fix connects as the check did. Both are shell syntax, and have no password. */
export interface Etcdctl {
  readonly program: string;
  readonly flags: readonly string[];
}

export interface Observation {
  readonly etcdctl: Etcdctl;
  /** the URLs of --metrics-urls that gave no metrics of a checked member */
  readonly metricsFailures: readonly { readonly url: string; readonly cause: string }[];
  readonly atMs: number;
  readonly answers: readonly Answer[];
  readonly failures: readonly (Failure & { readonly endpoint: string })[];
  readonly certificates: readonly { readonly source: string; readonly pem: string }[];
}
