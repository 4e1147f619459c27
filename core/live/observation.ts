/** What was read from a cluster. It is plain data, so the rules can be tested on recorded observations. */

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
  readonly alarms: readonly { readonly type: string; readonly memberId: string }[];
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
  /** or why there are none */
  readonly metrics: Metrics | string;
}

export interface Observation {
  readonly atMs: number;
  readonly answers: readonly Answer[];
  readonly failures: readonly (Failure & { readonly endpoint: string })[];
  readonly certificates: readonly { readonly source: string; readonly pem: string }[];
}
