/** What the catalog has for each platform. */
import type { FixStep } from "../../contract/diagnosis/report.ts";
import type { MemberFacts, Situation } from "./situation.ts";

/** What can be asked of a running member. Only "disarm" changes anything. */
export type Request = "revision" | "members" | "health" | "cluster-health" | "alarms" | "disarm";

/** Whom to ask: the affected member, or the others. */
export type Target = "self" | "others";

export interface Access {
  /** where to run the commands, and what they need; may be "" */
  readonly note: string;
  readonly command: (...requests: readonly Request[]) => string;
}

export interface Snapshot {
  /** a shell word; a relative path */
  readonly file: string;
  /** A new token gives a new cluster ID, so that a member with the old files cannot join. */
  readonly token: string;
}

/** What a running cluster has shown about its full databases. */
export interface FullDatabases {
  readonly revision: number;
  /** of the voting members that answer */
  readonly endpoints: readonly string[];
  /** whether there are voting members that were not contacted */
  readonly hasMore: boolean;
  /** the members that cannot be defragmented while they run */
  readonly offline: readonly string[];
}

export interface Procedures {
  /** whether an operator has a shell on the host of a member's files */
  readonly hasShell: boolean;
  /** the documentation of its recovery */
  readonly page: string;
  /** in a few words, for an outline of a restore with etcd's own tool */
  readonly howToStop?: string;
  /** on the member's host; undefined if it is not known */
  readonly dataDirectory: (member: MemberFacts) => string | undefined;
  readonly access: (situation: Situation, target: Target) => Access;
  /** Absent where `diagnose` examines the host, which includes its logs. @param host undefined if it is not known */
  readonly log?: ((host: string | undefined) => FixStep) | undefined;
  /** Absent if only the log shows it. */
  readonly diskLatency?: (host: string | undefined) => FixStep;
  /** Starts a member whose problem has been corrected, and checks it. */
  readonly start: (situation: Situation) => FixStep;
  readonly remove: (situation: Situation) => FixStep[];
  /** @param isListed whether the cluster still has the member in its list */
  readonly replace: (situation: Situation, isListed: boolean) => FixStep[];
  /** Rebuilds the cluster from one member that has the data. */
  readonly lostQuorum: (situation: Situation) => FixStep[];
  /** What must come before the members' files are salvaged or replaced. */
  readonly prepareRestore: (situation: Situation) => FixStep[];
  readonly restore: (situation: Situation, snapshot: Snapshot) => FixStep[];
  readonly freeSpace: (situation: Situation, full?: FullDatabases) => FixStep[];
  readonly renewCertificates: (situation: Situation) => FixStep[];
  /** For a host that cannot get its old address back. */
  readonly changeAddress: (situation: Situation) => FixStep[];
}
