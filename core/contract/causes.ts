/**
 * Why something happened, from what the members and the lab told: the event before it that brought it about. A follower campaigns
 * because its leader died, was cut off, stepped down or handed over; a leader is elected because it campaigned; others follow because it was elected.
 * What had been mended by then explains nothing, and where no told event explains it, nothing is guessed.
 */
import { ALL_PEERS, type LabState, type TimelineEvent } from "./state.ts";

/** A leader missed for longer than this was missed for another reason: the longest election timeout at the slowest pace. */
const LOOK_BACK_MS = 10 * 60_000;

/** A part that has lost what it needs ends within this time. */
const NEEDED_MS = 120_000;

/** What is over may still show so much later: an election timeout has begun before. */
const LINGERS_MS = 2000;

/** The lab may hear of a process's end after the peers that it had connections to. */
const HEARD_LATE_MS = 200;

/** Causes of causes that are told. */
const CHAIN_MAX = 8;

type Match = (earlier: TimelineEvent) => boolean;

/** A fault of the link between these two, in whichever direction. */
function isBetween(event: TimelineEvent, a: string, b: string): boolean {
  const goes = (from: string, to: string): boolean =>
    event.host === from && (event.peer === to || event.peer === ALL_PEERS);
  return event.what === "link-fault" && (goes(a, b) || goes(b, a));
}

/** A handover explains the next election, and no later one. */
const handsOver = (earlier: TimelineEvent, leader: string, { term }: TimelineEvent): boolean =>
  earlier.what === "hands-over" && earlier.host === leader && earlier.term >= term - 1;

/** Whether `later` tells that a fault is mended, or a member, a part or a node back. */
function ends(later: TimelineEvent, { what, host, peer }: TimelineEvent): boolean {
  if (what === "down" || what === "failed" || what === "stopping") return later.what === "up" && later.host === host;
  if (what === "stepped-down" || what === "leader-lost")
    return (later.what === "leader-elected" || later.what === "leader-followed") && later.host === host;
  if (what === "part-down" || what === "node-lost")
    return (
      later.kind === "service" &&
      later.host === host &&
      later.peer === peer &&
      (later.tone === "plain" || later.tone === "good")
    );
  if (later.what !== "mended" || !what.endsWith("-fault")) return false;
  return later.host === "" ? later.peer === "" || what === "link-fault" : later.host === host && later.peer === peer;
}

const isGone = ({ what, host }: TimelineEvent, who: string): boolean =>
  host === who && (what === "down" || what === "failed");

/** Why a leader was not heard any more. */
function missed(event: TimelineEvent, leader: string): Match | undefined {
  if (leader === "") return undefined;
  const { host } = event;
  return (earlier) => {
    if (handsOver(earlier, leader, event)) return true;
    if (isGone(earlier, leader)) return true;
    if (earlier.host === leader && (earlier.what === "stepped-down" || earlier.what === "disk-fault")) return true;
    // either direction will do: what does not reach the leader is not answered
    return isBetween(earlier, leader, host);
  };
}

const isDown = ({ what, peer }: TimelineEvent, part: string): boolean => what === "part-down" && peer === part;

/** A fault of this part, or of its whole host. */
const strikes = ({ what, peer }: TimelineEvent, part: string): boolean =>
  what === "part-fault" && (peer === part || peer === ALL_PEERS);

/** A host's API server is gone, or cannot write: its member is gone, or has no leader. */
const stopsTheApi = (event: TimelineEvent): boolean =>
  isDown(event, "kube-apiserver") || ["down", "leader-lost", "stepped-down"].includes(event.what);

/** A part fails by a wrong setting, or because what it needs on its own host is gone. */
function brings(earlier: TimelineEvent, { peer: part, tone, at }: TimelineEvent): boolean {
  if (strikes(earlier, part)) return true;
  if (tone !== "bad" || at - earlier.at > NEEDED_MS) return false;
  return part === "kube-apiserver" ? earlier.what === "down" : part.startsWith("kube-") && stopsTheApi(earlier);
}

/** What must have happened before for `event` to be explained by it; undefined: nothing explains it. */
function explains(
  event: TimelineEvent,
  timeline: readonly TimelineEvent[],
  hostOf: (id: string) => string,
): Match | undefined {
  const peer = hostOf(event.peer);
  switch (event.what) {
    case "campaign":
      // it had no leader any more: it goes on with what it began when it missed the last one, or has only just started
      if (event.peer === "")
        return (earlier) =>
          earlier.host === event.host &&
          (earlier.what === "leader-lost" ||
            earlier.what === "stepped-down" ||
            earlier.what === "started" ||
            (earlier.what === "campaign" && earlier.peer !== ""));
      return missed(event, peer);
    case "leader-lost":
      return missed(event, peer);
    case "hands-over":
      return (earlier) => earlier.what === "stopping" && earlier.host === event.host && earlier.term === event.term;
    case "leader-elected":
      return (earlier) => earlier.what === "campaign" && earlier.host === event.host && earlier.term <= event.term;
    case "leader-followed":
      return (earlier) => earlier.what === "leader-elected" && earlier.host === peer && earlier.term === event.term;
    case "stepped-down":
      return (earlier) => {
        if (handsOver(earlier, event.host, event)) return true;
        if (earlier.what === "link-fault") return earlier.host === event.host || earlier.peer === event.host;
        if (earlier.host === event.host) return false;
        // it has heard of the next leader's term, or is still in its own and misses its followers
        return earlier.term === event.term && (earlier.what === "leader-elected" || earlier.what === "down");
      };
    case "peer-inactive":
      if (peer === "") return undefined;
      return (earlier) =>
        isGone(earlier, peer) ||
        (earlier.what === "stopping" && earlier.host === peer) ||
        isBetween(earlier, peer, event.host);
    case "snapshot-received":
      return (earlier) => earlier.what === "snapshot-sent" && hostOf(earlier.peer) === event.host;
    case "slow-fsync":
    case "failed":
      return (earlier) => earlier.what === "disk-fault" && earlier.host === event.host;
    case "down":
      return (earlier) =>
        earlier.host === event.host &&
        (strikes(earlier, "etcd") || (earlier.what === "failed" && event.at - earlier.at < NEEDED_MS));
    case "part-down":
      return (earlier) => earlier.host === event.host && brings(earlier, event);
    case "part-leads": {
      const holder = timeline.findLast(
        ({ what, peer: part, at }) => what === "part-leads" && part === event.peer && at < event.at,
      )?.host;
      // who is ended gives the lease back first, so another may have it before that end is seen
      return (earlier) => earlier.host === holder && (isDown(earlier, event.peer) || strikes(earlier, event.peer));
    }
    case "node-lost":
      return (earlier) => earlier.host === event.host && (isDown(earlier, "kubelet") || stopsTheApi(earlier));
    case "evicted":
      return (earlier) => earlier.what === "node-lost";
    default:
      return undefined;
  }
}

/** Ids and hosts to hosts. */
function hostsOf(state: Pick<LabState, "members">): (id: string) => string {
  const hosts = new Map(
    state.members.flatMap((member) => [[member.id, member.host] as const, [member.host, member.host] as const]),
  );
  return (id) => (id === "" ? "" : (hosts.get(id) ?? ""));
}

/** The latest told event that explains this one. */
export function causeOf(
  state: Pick<LabState, "members" | "timeline">,
  event: TimelineEvent,
): TimelineEvent | undefined {
  const { timeline } = state;
  const match = explains(event, timeline, hostsOf(state));
  if (match === undefined) return undefined;
  const latest = ({ what }: TimelineEvent): number =>
    event.at + (what === "down" && event.what === "peer-inactive" ? HEARD_LATE_MS : 0);
  // who has lost a lease does not have it again by being back
  const wasOver = (earlier: TimelineEvent): boolean =>
    event.what !== "part-leads" &&
    timeline.some((later) => later.at >= earlier.at && later.at < event.at - LINGERS_MS && ends(later, earlier));
  return (
    timeline
      .filter(
        (earlier) =>
          earlier.at <= latest(earlier) &&
          earlier.at >= event.at - LOOK_BACK_MS &&
          earlier.id !== event.id &&
          match(earlier),
      )
      // members' batches overlap, so the order of the list is not that of time
      .sort((a, b) => a.at - b.at)
      .findLast((earlier) => !wasOver(earlier))
  );
}

/** What explains it, what explains that, and so on: the nearest first. */
export function causesOf(state: Pick<LabState, "members" | "timeline">, event: TimelineEvent): TimelineEvent[] {
  const chain: TimelineEvent[] = [];
  for (
    let cause = causeOf(state, event);
    cause !== undefined && !chain.includes(cause) && chain.length < CHAIN_MAX;
    cause = causeOf(state, cause)
  )
    chain.push(cause);
  return chain;
}

/** What this event explains, in order of time. */
export function effectsOf(state: Pick<LabState, "members" | "timeline">, event: TimelineEvent): TimelineEvent[] {
  return state.timeline
    .filter(
      (later) =>
        later.at >= event.at - HEARD_LATE_MS &&
        later.at <= event.at + LOOK_BACK_MS &&
        later.id !== event.id &&
        causeOf(state, later)?.id === event.id,
    )
    .sort((a, b) => a.at - b.at);
}
