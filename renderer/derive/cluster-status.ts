/** The status bar's summary of what the cluster can do, derived only from observed state. */
import type { DisconnectReason } from "../../core/contract/protocol.ts";
import type { LabState } from "../../core/contract/state.ts";
import type { MemberView } from "../../core/contract/members/state.ts";
import { headlineText } from "../text/headline.ts";
import { text } from "../text/index.ts";
import { controlPlaneProblems, hasControlPlane, runsKubernetes } from "./control-plane.ts";
import { clock } from "./format.ts";
import { isLive } from "./member-display.ts";

export interface StatusMessage {
  readonly first: string;
  readonly rest: string;
  readonly tone: "good" | "warn" | "bad" | "plain";
}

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

/** The largest set of hosts that one of them, itself included, reaches in both directions despite the active cuts. */
function largestGroup(names: readonly string[], state: LabState): readonly string[] {
  const cuts = new Set(
    state.faults.filter((fault) => fault.kind === "cut").map((fault) => `${fault.host}>${fault.to}`),
  );
  const groups = names.map((one) =>
    names.filter((other) => !cuts.has(`${one}>${other}`) && !cuts.has(`${other}>${one}`)),
  );
  return groups.reduce((best, group) => (group.length > best.length ? group : best), [] as string[]);
}

/**
 * Established connections outlive their certificates, so the cluster can look healthy until one is reopened. The
 * message leaves it to the user to find out which certificates expired.
 */
function expiryOf(members: readonly MemberView[]): string | undefined {
  const certificates = members.reduce((sum, { expired = 0 }) => sum + expired, 0);
  const hosts = members.flatMap(({ host, expired }) => (expired === undefined ? [] : host));
  return certificates === 0 ? undefined : text.sentence.expired(certificates, hosts);
}

/** In Kubernetes' terms: the worst problem, its effect and the next problem. @returns undefined without a problem */
function kubernetesMessageOf(state: LabState, cluster: ClusterStatus, now: number): StatusMessage | undefined {
  const t = headlineText;
  const { leader, running, voters, majority, members } = cluster;
  const expiry = expiryOf(state.members);
  const sentences = (...all: (string | undefined)[]): string => all.filter(Boolean).join(" ");
  const isFull = state.members.some((member) => isLive(member) && member.raft?.alarms.includes("NOSPACE"));
  // Without the picture of a control plane, etcd's own outages are described in etcd's terms.
  if (!hasControlPlane(state) && (leader === null || isFull)) return undefined;
  if (leader === null) {
    if (running.length < majority)
      return { first: t.quorumLost(running.length, voters, voters < members), rest: t.withoutEtcd, tone: "bad" };
    return largestGroup(
      running.map(({ host }) => host),
      state,
    ).length < majority
      ? { first: t.etcdPartitioned, rest: t.withoutEtcd, tone: "bad" }
      : { first: t.noLeader, rest: sentences(expiry, t.untilElection), tone: "warn" };
  }
  const serving = state.members.filter((member) => follows(member, leader)).map(({ host }) => host);
  const [worst, next] = controlPlaneProblems(state, { leader: leader.host, serving, isFull }, now);
  if (worst === undefined) return undefined;
  const etcd = t.etcd(text.sentence.serve(cluster.serving, members));
  return { first: worst.title, rest: sentences(worst.effect, next?.title, etcd), tone: worst.tone };
}

/** @param now the displayed time, in wall ms */
export function statusMessageOf(
  state: LabState | null,
  connected: boolean,
  reason: DisconnectReason,
  seenAt: number,
  now: number,
): StatusMessage {
  const t = text.sentence;
  if (!connected) {
    if (reason === "refused") return { first: t.refused, rest: t.refusedRest, tone: "bad" };
    if (state === null)
      return reason === ""
        ? { first: t.connecting, rest: t.connectingRest, tone: "plain" }
        : { first: t.away, rest: t.awayNever, tone: "bad" };
    return { first: t.away, rest: t.awayRest(clock(seenAt)), tone: "bad" };
  }
  if (state === null) return { first: t.connecting, rest: t.connectingRest, tone: "plain" };
  if (state.lab.diskFull === true) return { first: t.diskFull, rest: t.diskFullRest(state.lab.folder), tone: "bad" };
  if (state.members.length === 0) return { first: t.empty, rest: t.emptyRest, tone: "plain" };
  const clusterStatus = clusterStatusOf(state);
  if (clusterStatus.members === 0 && state.services.some(({ name }) => name === "kubelet"))
    return { first: t.bareKubeadm, rest: t.bareKubeadmRest(state.members.length), tone: "plain" };
  if (clusterStatus.members === 0) return { first: t.bare, rest: t.bareRest(state.members.length), tone: "plain" };
  const expiry = expiryOf(state.members);
  const kubernetes = runsKubernetes(state) ? kubernetesMessageOf(state, clusterStatus, now) : undefined;
  if (clusterStatus.leader !== null) {
    const raft = clusterStatus.leader.raft;
    // A majority of one needs no messages.
    if (state.mail?.stepping === true && clusterStatus.majority > 1)
      return { first: t.byHand, rest: t.byHandRest(clusterStatus.leader.host, raft?.term ?? 0), tone: "warn" };
    if (kubernetes !== undefined) return kubernetes;
    const full = state.members.find((member) => isLive(member) && member.raft?.alarms.includes("NOSPACE"));
    const spare = clusterStatus.followingVoters - clusterStatus.majority;
    const term = raft?.term ?? 0;
    const leads =
      full === undefined
        ? t.leads(clusterStatus.leader.host, term)
        : t.readOnly(clusterStatus.leader.host, term, full.host);
    const whole = clusterStatus.serving === clusterStatus.members && full === undefined;
    if (full === undefined && expiry !== undefined)
      return {
        first: t.serve(clusterStatus.serving, clusterStatus.members),
        rest: `${expiry} ${whole ? t.etcdLeads(clusterStatus.leader.host, term) : t.spare(spare)}`,
        tone: "warn",
      };
    return {
      first: t.serve(clusterStatus.serving, clusterStatus.members),
      rest: `${leads} ${t.spare(spare)}`,
      tone: whole ? "good" : "warn",
    };
  }
  const names = clusterStatus.running.map((member) => member.host);
  const coming = state.members.filter(
    (member) => member.process === "starting" || (member.process === "running" && member.raft === null),
  ).length;
  if (clusterStatus.term <= 1 && names.length + coming >= clusterStatus.majority) {
    return { first: t.starting, rest: t.startingRest(names.length, clusterStatus.members), tone: "plain" };
  }
  if (kubernetes !== undefined) return kubernetes;
  if (!clusterMembersOf(state).some(isLive) && coming === 0) {
    const paused = clusterMembersOf(state).flatMap(({ host, process }) => (process === "paused" ? host : []));
    if (paused.length === 0) return { first: t.allDown, rest: t.allDownRest, tone: "bad" };
    return { first: t.noneResponds, rest: t.pausedRest(paused, paused.length < clusterStatus.majority), tone: "bad" };
  }
  if (names.length < clusterStatus.majority) {
    const hasLearners = clusterStatus.voters < clusterStatus.members;
    return {
      first: t.quorumLost(names.length, clusterStatus.voters, hasLearners),
      rest: t.quorumLostRest(clusterStatus.majority, hasLearners),
      tone: "bad",
    };
  }
  const able = largestGroup(names, state);
  const { claimant } = clusterStatus;
  if (claimant !== null)
    return {
      first: t.noLeader,
      rest: t.fewFollow(claimant.host, clusterStatus.term, clusterStatus.followingVoters, clusterStatus.majority),
      tone: "warn",
    };
  return able.length < clusterStatus.majority
    ? { first: t.cutOff, rest: t.cutOffRest(names, clusterStatus.majority), tone: "bad" }
    : {
        first: t.noLeader,
        rest: expiry === undefined ? t.noLeaderRest(able, clusterStatus.term) : t.noLeaderExpired(expiry),
        tone: "warn",
      };
}
