/** Who leads etcd's cluster and who follows, derived only from observed state. */
import type { LabState } from "../../core/contract/state.ts";
import type { MemberView } from "../../core/contract/members/state.ts";
import { isLive } from "./member-display.ts";

export interface ClusterStatus {
  readonly members: number;
  readonly voters: number;
  readonly majority: number;
  /** Voters whose process is running and reporting. */
  readonly running: readonly MemberView[];
  /** The leader with the highest term that a majority follows, counting the leader itself. */
  readonly leader: MemberView | null;
  /** A member that reports being the leader of the newest term, but that no majority follows. */
  readonly claimant: MemberView | null;
  /** The number of members, including learners, that follow the leader. */
  readonly serving: number;
  /** The number of voters that follow the leader or the claimant. */
  readonly followingVoters: number;
  readonly term: number;
}

/** Whether the member is this leader, or follows it in its term. */
export function follows(member: MemberView, leader: MemberView): boolean {
  return (
    isLive(member) &&
    (member.host === leader.host || (member.raft?.lead === leader.id && member.raft.term === leader.raft?.term))
  );
}

/**
 * Leaves out hosts without etcd, and hosts that are down and that the latest leader does not list: their member was
 * removed, or has never joined. That leader may be down too.
 */
export function clusterMembersOf({ members }: LabState): MemberView[] {
  const [leader] = members
    .filter(({ raft }) => raft?.role === "leader" && raft.progress.length > 0)
    .sort((a, b) => b.raft!.term - a.raft!.term);
  const listed = leader?.raft?.progress.map(({ id }) => id) ?? [];
  // A host that has not run has no ID yet, so it could be any listed member that no host has.
  const allAreKnown = listed.every((id) => members.some((member) => member.id === id));
  const isOutside = (member: MemberView): boolean =>
    leader !== undefined &&
    member !== leader &&
    !isLive(member) &&
    (member.id === "" ? allAreKnown : member.clusterId === leader.clusterId && !listed.includes(member.id));
  return members.filter((member) => member.spare !== true && !isOutside(member));
}

export function votersOf(state: LabState): MemberView[] {
  return clusterMembersOf(state).filter((member) => member.raft?.role !== "learner");
}

/** Derives the cluster's status from the role, leader and term that each member reports. */
export function clusterStatusOf(state: LabState): ClusterStatus {
  const members = clusterMembersOf(state);
  const voters = votersOf(state);
  const majority = Math.floor(voters.length / 2) + 1;
  const running = voters.filter(isLive);
  const claims = running
    .filter((member) => member.raft?.role === "leader")
    .sort((a, b) => (b.raft?.term ?? 0) - (a.raft?.term ?? 0));
  const leader = claims.find((claim) => voters.filter((voter) => follows(voter, claim)).length >= majority) ?? null;
  const term = state.members.reduce((highest, member) => Math.max(highest, member.raft?.term ?? 0), 0);
  const head = leader ?? claims.find((claim) => claim.raft?.term === term) ?? null;
  return {
    members: members.length,
    voters: voters.length,
    majority,
    running,
    leader,
    claimant: leader === null ? head : null,
    serving: leader === null ? 0 : state.members.filter((member) => follows(member, leader)).length,
    followingVoters: head === null ? 0 : voters.filter((voter) => follows(voter, head)).length,
    term,
  };
}
