/** Opens a member's replicated state on its database, and determines where in the Raft log it resumes. */
import { checkLearners } from "./initial-membership.ts";
import type { OpenStorage } from "./open-storage.ts";
import {
  type RecoveryPoint,
  applyForceNewCluster,
  refuseForeignDatabase,
  checkRecoveredCluster,
  findRecoveryPoint,
} from "./recovery.ts";
import type { RuntimeStatus } from "../runtime-status.ts";
import type { StartupContext } from "./startup-context.ts";
import { MemberState } from "../storage/member-state.ts";

/** Closes the WAL and the database if it fails. */
export async function openState(
  { options, tokens, clock, log, meters }: StartupContext,
  { files, wal, memberId, clusterId, contents, first }: OpenStorage,
  status: RuntimeStatus,
): Promise<{ readonly state: MemberState; readonly recovery: RecoveryPoint }> {
  try {
    const identity = { memberId, clusterId };
    const state = await MemberState.open(
      {
        member: options,
        tokens,
        ...identity,
        clock,
        log,
        onFailure: (error) => status.fail(error),
        meters,
        onCommitted: (seconds) => meters.disk.commit.observe(seconds),
      },
      files.backend,
    );
    // count the reads that etcd makes of its v2 store: to compare its members with the database's, and to check a
    // snapshot for user keys
    meters.v2Tree.read("getRecursive", files.snapshot === undefined ? 1 : 3);
    const recovery = findRecoveryPoint(state, files, contents, options.maxLearners, log);
    if (contents !== undefined) {
      if (options.forceNewCluster) await applyForceNewCluster(state, recovery, identity, contents, wal, log);
      checkRecoveredCluster(state, identity, recovery.confState, options.version, log);
    } else if (first?.isNew === true) refuseForeignDatabase(state, identity);
    checkLearners(options, state.cluster.members());
    return { state, recovery };
  } catch (error) {
    await Promise.allSettled([wal.close(), files.backend.close()]);
    throw error;
  }
}
