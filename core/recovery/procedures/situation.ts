/** What a procedure is told about a member and its cluster. */
import type { Platform } from "../../contract/diagnosis/platforms.ts";

/** What was observed of a member. For what is absent or empty, commands have a placeholder in capitals. */
export interface MemberFacts {
  readonly name?: string | undefined;
  /** hex */
  readonly id?: string | undefined;
  readonly peerUrls?: readonly string[] | undefined;
  readonly clientUrls?: readonly string[] | undefined;
  readonly isLearner?: boolean | undefined;
  readonly dataDirectory?: string | undefined;
  /** only if it is not `member/wal` */
  readonly walDirectory?: string | undefined;
}

/** What was observed of the affected member and its cluster. */
export interface Situation extends MemberFacts {
  readonly platform?: Platform | undefined;
  /** such as "3.5" or "3.5.21" */
  readonly etcdVersion?: string | undefined;
  readonly clusterId?: string | undefined;
  readonly kubernetes?: boolean | undefined;
  /** the other members; empty for a cluster of one */
  readonly others?: readonly MemberFacts[] | undefined;
  /** whether they have a quorum without this member, or have the files to form one */
  readonly othersHaveQuorum?: boolean | undefined;
  /** true only if their files were seen to have everything that this member's files have */
  readonly othersHaveData?: boolean | undefined;
  /** The member is known to have reached this revision. */
  readonly revision?: number | undefined;
  /** Health checks fail while an alarm is active, so the steps leave them out. */
  readonly hasAlarm?: boolean | undefined;
  /** etcdctl with the flags that are known to reach these endpoints. It replaces the platform's own way. */
  readonly connect?: ((endpoints: string) => string) | undefined;
  /** whether the cluster was restored from a snapshot, and no directory has a database */
  readonly lacksRestoredKeys?: boolean | undefined;
  /** the arguments of `quorum-lab salvage`; by default the member's directories */
  readonly salvageInputs?: readonly string[] | undefined;
}
