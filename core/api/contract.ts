/**
 * The public API behind `import { startCluster } from "quorum-lab"`. The build ships this file as the package's types,
 * so it holds nothing else and imports nothing.
 */

export interface ClusterOptions {
  /** Number of members, 1 to 9. Default: 3. */
  readonly members?: number;
  /** Use mTLS for peers and clients. The client's certificates are in `certificates`. */
  readonly tls?: boolean;
  /** Run the teaching Kubernetes API server next to each member. `kubeconfig` points to the first. */
  readonly kubernetes?: boolean;
  /** The Kubernetes version that those API servers implement. Default: 1.36. */
  readonly kubernetesVersion?: "1.36" | "1.32";
  /** The etcd version that the members implement. Default: 3.7. */
  readonly compatibleWith?: "3.7" | "3.6";
}

/** PEM text, ready to pass to a client. */
export interface ClientCertificates {
  readonly ca: string;
  readonly cert: string;
  readonly key: string;
}

/** A cluster with its own addresses and files. It runs until `stop()`, or until the process that started it exits. */
export interface Cluster {
  /** Member names: m1, m2, ... */
  readonly members: string[];
  /** Client URLs, in the same order. */
  readonly endpoints: string[];
  /** Undefined without `tls`. */
  readonly certificates: ClientCertificates | undefined;
  /** The text of a kubeconfig. Undefined without `kubernetes`. */
  readonly kubeconfig: string | undefined;
  /** The current leader. If there is none, waits for an election. */
  leader(): Promise<string>;
  /** Kills a member's process, as in a crash. It stays down until `restart`. */
  kill(member: string): Promise<void>;
  /** Restarts a member, or starts a stopped one, on its existing data. Resolves when it serves requests. */
  restart(member: string): Promise<void>;
  /** Partitions these members from the others. They can still reach each other. */
  cut(...members: string[]): Promise<void>;
  /** Removes all partitions. Resolves when all running members serve requests again. */
  heal(): Promise<void>;
  /** Stops every process and removes every file. */
  stop(): Promise<void>;
  [Symbol.asyncDispose](): Promise<void>;
}

/** Starts a cluster. Resolves when all members serve requests. */
export type StartCluster = (options?: ClusterOptions) => Promise<Cluster>;
