/**
 * What the package is for whoever writes `import { startCluster } from "quorum-lab"`. The build hands this file out as the package's
 * types: it holds nothing else, and imports nothing.
 */

export interface ClusterOptions {
  /** how many members there are, 1 to 9; absent: 3 */
  readonly members?: number;
  /** Members and clients show each other certificates. Yours are in `certificates`. */
  readonly tls?: boolean;
  /** A Kubernetes API server for teaching runs beside each member. `kubeconfig` leads to the first. */
  readonly kubernetes?: boolean;
  /** the etcd that the members are; absent: 3.7 */
  readonly compatibleWith?: "3.7" | "3.6";
}

/** PEM, as clients take it. */
export interface ClientCertificates {
  readonly ca: string;
  readonly cert: string;
  readonly key: string;
}

/** A cluster on addresses and files of its own. It ends with `stop()`, and at the latest with the process that started it. */
export interface Cluster {
  /** names of the members: m1, m2, ... */
  readonly members: string[];
  /** their URLs for clients, in the same order */
  readonly endpoints: string[];
  /** undefined without `tls` */
  readonly certificates: ClientCertificates | undefined;
  /** the text of a kubeconfig; undefined without `kubernetes` */
  readonly kubeconfig: string | undefined;
  /** The member that leads. While none does, it waits for an election. */
  leader(): Promise<string>;
  /** Ends a member's process as a crash would. It stays down until `restart`. */
  kill(member: string): Promise<void>;
  /** Starts a member on the files that it has, whether it runs or not. Resolves when it serves. */
  restart(member: string): Promise<void>;
  /** Loses all messages between these members and the others. Among themselves they still talk. */
  cut(...members: string[]): Promise<void>;
  /** Ends every cut. Resolves when all members that run serve again. */
  heal(): Promise<void>;
  /** Ends every process and removes every file. */
  stop(): Promise<void>;
  [Symbol.asyncDispose](): Promise<void>;
}

/** Starts a cluster. Resolves when all of its members serve. */
export type StartCluster = (options?: ClusterOptions) => Promise<Cluster>;
