/** The status bar's summary: the observed facts, worst first, and then their causes unless a drill hides them. */
import { isTemporaryLab } from "../../core/contract/labs/state.ts";
import type { MemberView } from "../../core/contract/members/state.ts";
import type { DisconnectReason } from "../../core/contract/protocol.ts";
import type { LabState } from "../../core/contract/state.ts";
import { headlineText } from "../text/headline.ts";
import { text } from "../text/index.ts";
import { clusterMembersOf, follows } from "./cluster-status.ts";
import { type ControlPlaneProblem, controlPlaneProblems, runsKubernetes } from "./control-plane.ts";
import { clock } from "./format.ts";
import { isLive } from "./member-display.ts";
import { factsOf, type ObservedFacts } from "./observed-facts.ts";

export interface StatusMessage {
  readonly first: string;
  readonly rest: string;
  readonly tone: "good" | "warn" | "bad" | "plain";
}

const t = text.sentence;
const sentences = (...all: (string | false | undefined)[]): string => all.filter(Boolean).join(" ");

/** The size of the largest set of hosts that one of them, itself included, reaches in both directions despite the cuts. */
function largestGroup(names: readonly string[], state: LabState): number {
  const cuts = new Set(
    state.faults.filter((fault) => fault.kind === "cut").map((fault) => `${fault.host}>${fault.to}`),
  );
  const groups = names.map((one) =>
    names.filter((other) => !cuts.has(`${one}>${other}`) && !cuts.has(`${other}>${one}`)),
  );
  return Math.max(0, ...groups.map(({ length }) => length));
}

/**
 * Established connections outlive their certificates, so the cluster can look healthy until one is reopened. The
 * message leaves it to the user to find out which certificates expired.
 */
function expiryOf(members: readonly MemberView[]): string | undefined {
  const certificates = members.reduce((sum, { expired = 0 }) => sum + expired, 0);
  const hosts = members.flatMap(({ host, expired }) => (expired === undefined ? [] : host));
  return certificates === 0 ? undefined : t.expired(certificates, hosts);
}

/** A drill that hides its cause gets the alarm's effect, but not its name. */
function alarmOf({ lab }: LabState, { alarms }: ObservedFacts): string | undefined {
  const alarm = (["CORRUPT", "NOSPACE"] as const).find((name) => alarms.includes(name));
  return alarm && t.alarm(lab.concealed === true ? undefined : alarm);
}

function withLeader(state: LabState, facts: ObservedFacts, leader: MemberView): StatusMessage {
  const { serving, members, followingVoters, majority } = facts.etcd;
  const term = leader.raft?.term ?? 0;
  if (facts.quorum === "unknown") return { first: t.byHand, rest: t.byHandRest(leader.host, term), tone: "warn" };
  const problems = sentences(alarmOf(state, facts), expiryOf(state.members));
  return {
    first: t.serve(serving, members),
    rest: sentences(problems, t.leads(leader.host, term), t.spare(followingVoters - majority)),
    tone: serving === members && problems === "" ? "good" : "warn",
  };
}

function withoutLeader(state: LabState, { etcd, quorum, kubectl }: ObservedFacts): StatusMessage {
  const { majority, voters, members, claimant, term } = etcd;
  const names = etcd.running.map(({ host }) => host);
  const isKubernetes = kubectl !== null;
  if (quorum === "unknown" && term <= 1)
    return { first: t.starting, rest: t.startingRest(names.length, members), tone: "plain" };
  const all = clusterMembersOf(state);
  if (!isKubernetes && !all.some((one) => isLive(one) || one.process === "starting" || one.process === "running")) {
    const paused = all.flatMap(({ host, process }) => (process === "paused" ? host : []));
    if (paused.length === 0) return { first: t.allDown, rest: "", tone: "bad" };
    return { first: t.noneResponds, rest: state.lab.concealed === true ? "" : t.paused(paused), tone: "bad" };
  }
  if (names.length < majority) {
    const hasLearners = voters < members;
    return isKubernetes
      ? { first: headlineText.quorumLost(names.length, voters, hasLearners), rest: "", tone: "bad" }
      : {
          first: t.quorumLost(names.length, voters, hasLearners),
          rest: t.quorumLostRest(majority, hasLearners),
          tone: "bad",
        };
  }
  const first = isKubernetes ? headlineText.noLeader : t.noLeader;
  if (claimant !== null)
    return { first, rest: t.fewFollow(claimant.host, term, etcd.followingVoters, majority), tone: "warn" };
  if (largestGroup(names, state) < majority) return { first, rest: t.cutOffRest(names, majority), tone: "bad" };
  return { first, rest: sentences(expiryOf(state.members), t.noLeaderRest(names, term)), tone: "warn" };
}

/** The two worst problems behind the facts. Without a leader, every component has a problem that says nothing new. */
function causesOf(state: LabState, facts: ObservedFacts, now: number): ControlPlaneProblem[] {
  const { leader } = facts.etcd;
  if (leader === null || facts.quorum !== "yes") return [];
  const alarm = alarmOf(state, facts);
  const serving = state.members.filter((member) => follows(member, leader)).map(({ host }) => host);
  const known: ControlPlaneProblem[] =
    state.lab.concealed === true ? [] : controlPlaneProblems(state, { leader: leader.host, serving }, now);
  const expiry = expiryOf(state.members);
  return [
    ...(alarm === undefined ? [] : [{ title: alarm, effect: "", tone: "bad" } as const]),
    ...known.filter(({ tone }) => tone === "bad"),
    // It explains the expired Leases and the missing leaders that follow from it.
    ...(expiry === undefined ? [] : [{ title: expiry, effect: "", tone: "warn" } as const]),
    ...known.filter(({ tone }) => tone !== "bad"),
  ].slice(0, 2);
}

/** What fails comes first, then its causes, then what works. */
function withKubernetes(state: LabState, facts: ObservedFacts, etcd: StatusMessage, now: number): StatusMessage {
  const { kubectl, kubectlHost, pods, quorum } = facts;
  const h = headlineText;
  const { running = 0, wanted = null, gone = null, stuck = null, goneFrom = [] } = pods ?? {};
  const count = (running > 0 || (wanted ?? 0) > 0) && h.podsRunning(running, wanted);
  const areGone = gone !== null && gone > 0 && h.podsGone(gone, state.lab.concealed === true ? [] : goneFrom);
  // Pods that are only starting are no problem.
  const lacksPods = running < (wanted ?? 0) && (areGone !== false || (stuck ?? 0) > 0);
  const failing = sentences(
    kubectl === "fails" && h.kubectlFails(kubectlHost),
    areGone,
    lacksPods && count,
    quorum === "no" && etcd.first,
  );
  const working = sentences(kubectl === "works" && h.kubectlWorks(kubectlHost), !lacksPods && count);
  const [worst, next] = causesOf(state, facts, now);
  if (failing === "" && worst === undefined) return { ...etcd, rest: sentences(etcd.rest, working) };
  const isBad = kubectl === "fails" || (areGone !== false && running === 0) || [worst?.tone, etcd.tone].includes("bad");
  return {
    first: failing || worst!.title,
    rest: sentences(
      failing !== "" && worst?.title,
      worst?.effect,
      next?.title,
      quorum === "no" && etcd.rest,
      working,
      quorum !== "no" && (quorum === "yes" ? h.etcd(etcd.first) : etcd.first),
    ),
    tone: isBad ? "bad" : "warn",
  };
}

/** A drill, an exam or a lesson says itself what to do with its empty hosts. */
function withoutEtcd({ lab, members, services }: LabState): StatusMessage {
  const hasKubelets = services.some(({ name }) => name === "kubelet");
  const rest = isTemporaryLab(lab.id ?? "") ? "" : (hasKubelets ? t.bareKubeadmRest : t.bareRest)(members.length);
  return { first: hasKubelets ? t.bareKubeadm : t.bare, rest, tone: "plain" };
}

/** @param now the displayed time, in wall ms */
export function statusMessageOf(
  state: LabState | null,
  connected: boolean,
  reason: DisconnectReason,
  seenAt: number,
  now: number,
): StatusMessage {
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
  const facts = factsOf(state);
  const { leader, members } = facts.etcd;
  if (members === 0) return withoutEtcd(state);
  const etcd = leader === null ? withoutLeader(state, facts) : withLeader(state, facts, leader);
  // An API server that has never reported has no facts, so etcd's own problems come first.
  const isKubernetes = facts.kubectl !== null || (runsKubernetes(state) && etcd.tone === "good");
  return isKubernetes ? withKubernetes(state, facts, etcd, now) : etcd;
}
