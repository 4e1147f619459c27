/** Makes a new lab resemble the user's cluster. */
import type { LabShape, RealEtcdRelease } from "../../contract/labs.ts";
import type { ClusterProfile } from "../../contract/rehearsal.ts";
import type { Lab } from "../../lab/index.ts";

export interface LabPlanInput {
  readonly profile: ClusterProfile;
  readonly databaseBytes: number;
  /** undefined: the built-in etcd */
  readonly realEtcd: RealEtcdRelease | undefined;
  /** the text of the user's EncryptionConfiguration, for the lab's API servers */
  readonly encryptionConfig: string | undefined;
}

export interface LabPlan {
  /** One host for each member, in the same order. */
  readonly shape: LabShape;
  /** How the lab differs from the cluster, a sentence each. */
  readonly differences: readonly string[];
  /**
   * Configures the hosts of a new lab of that shape, which has not been started. When it starts, it is an empty cluster.
   * @returns the profile of the lab: the user's names and paths, with the lab's hosts, addresses and certificates
   */
  configure(lab: Lab): ClusterProfile;
}

/** @throws BackupError if no lab can run the data */
export function planLab(_input: LabPlanInput): LabPlan {
  throw new Error("not implemented");
}
