/**
 * Finds the earlier timeline event that caused an event. A follower starts an election because its leader crashed, was
 * partitioned, stepped down or transferred leadership; a leader is elected because it started an election; the others
 * follow because it was elected. A fault that had already been removed explains nothing, and no cause is guessed when
 * no recorded event fits.
 */
import type { LabState } from "../state.ts";
import { ALL_PEERS, type TimelineEvent } from "./state.ts";

/** How far back to search for a cause: the longest election timeout at the maximum slowdown. */
const LOOK_BACK_MS = 10 * 60_000;

/** A component that has lost a dependency exits within this time. */
const NEEDED_MS = 120_000;

/** A resolved cause can still have effects for this long, because an election timer may already be running. */
const LINGERS_MS = 2000;

/** The lab may learn of a process exit this much later than the peers that were connected to the process. */
const HEARD_LATE_MS = 200;

/** Maximum length of a chain of causes. */
const CHAIN_MAX = 8;

type Match = (earlier: TimelineEvent) => boolean;

/** A zone's fault is one event, which stands for an event on each of its hosts or links. */
function perHost(event: TimelineEvent): readonly TimelineEvent[] {
  const { hosts, peers = [event.peer] } = event;
  return hosts?.flatMap((host) => peers.map((peer) => ({ ...event, host, peer }))) ?? [event];
}

/** Whether the event is a fault on the link between these two hosts, in either direction. */
function isBetween(event: TimelineEvent, a: string, b: string): boolean {
  const goes = (from: string, to: string): boolean =>
    event.host === from && (event.peer === to || event.peer === ALL_PEERS);
  return event.what === "link-fault" && (goes(a, b) || goes(b, a));
}

/** A leadership transfer explains only the next election. */
const handsOver = (earlier: TimelineEvent, leader: string, { term }: TimelineEvent): boolean =>
  earlier.what === "hands-over" && earlier.host === leader && earlier.term >= term - 1;

/** Whether `later` reports that the fault was removed, or that the member, component or node has recovered. */
export function ends(later: TimelineEvent, { what, host, peer, hosts, peers }: TimelineEvent): boolean {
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
  if (later.hosts !== undefined) {
    if (later.peers === undefined) return what === "part-fault" && peer === ALL_PEERS && later.hosts.includes(host);
    // Other faults may affect the same links, and outlast this one.
    return String(later.hosts) === String(hosts) && String(later.peers) === String(peers);
  }
  if (peers !== undefined && later.host !== "") return false;
  return later.host === "" ? later.peer === "" || what === "link-fault" : later.host === host && later.peer === peer;
}

const isGone = ({ what, host }: TimelineEvent, who: string): boolean =>
  host === who && (what === "down" || what === "failed");

/** Matches the events that explain why a member lost contact with its leader. */
function missed(event: TimelineEvent, leader: string): Match | undefined {
  if (leader === "") return undefined;
  const { host } = event;
  return (earlier) => {
    if (handsOver(earlier, leader, event)) return true;
    if (isGone(earlier, leader)) return true;
    if (earlier.host === leader && (earlier.what === "stepped-down" || earlier.what === "disk-fault")) return true;
    // either direction counts: the leader cannot respond to a message that it does not receive
    return isBetween(earlier, leader, host);
  };
}

const isDown = ({ what, peer }: TimelineEvent, part: string): boolean => what === "part-down" && peer === part;

/** Whether the event is a fault of this component or of its whole host. */
const strikes = ({ what, peer }: TimelineEvent, part: string): boolean =>
  what === "part-fault" && (peer === part || peer === ALL_PEERS);

/** Whether the host's API server is down, or cannot write because its member is down or has no leader. */
const stopsTheApi = (event: TimelineEvent): boolean =>
  isDown(event, "kube-apiserver") || ["down", "leader-lost", "stepped-down"].includes(event.what);

/** A component fails because it is misconfigured, or because a dependency on the same host is down. */
function brings(earlier: TimelineEvent, { peer: part, tone, at }: TimelineEvent): boolean {
  if (strikes(earlier, part)) return true;
  if (tone !== "bad" || at - earlier.at > NEEDED_MS) return false;
  return part === "kube-apiserver" ? earlier.what === "down" : part.startsWith("kube-") && stopsTheApi(earlier);
}

/** Matches the earlier events that can explain `event`; undefined if none can. */
function explains(
  event: TimelineEvent,
  timeline: readonly TimelineEvent[],
  hostOf: (id: string) => string,
): Match | undefined {
  const peer = hostOf(event.peer);
  switch (event.what) {
    case "campaign":
      // no known leader: the member is retrying the election that began when it lost the leader, or has just started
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
        // it has seen the next leader's term, or is still in its own term and has lost its followers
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
      // a holder that is stopped releases the lease first, so another may acquire it before the exit is observed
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

/** Maps member IDs and host names to host names. */
function hostsOf(state: Pick<LabState, "members">): (id: string) => string {
  const hosts = new Map(
    state.members.flatMap((member) => [[member.id, member.host] as const, [member.host, member.host] as const]),
  );
  return (id) => (id === "" ? "" : (hosts.get(id) ?? ""));
}

/** The most recent event that explains this one. */
export function causeOf(
  state: Pick<LabState, "members" | "timeline">,
  event: TimelineEvent,
): TimelineEvent | undefined {
  const { timeline } = state;
  const match = explains(event, timeline, hostsOf(state));
  if (match === undefined) return undefined;
  const latest = ({ what }: TimelineEvent): number =>
    event.at + (what === "down" && event.what === "peer-inactive" ? HEARD_LATE_MS : 0);
  // a component that lost its lease does not regain it by recovering
  const wasOver = (earlier: TimelineEvent): boolean =>
    event.what !== "part-leads" &&
    timeline.some((later) => later.at >= earlier.at && later.at < event.at - LINGERS_MS && ends(later, earlier));
  return timeline
    .filter(
      (earlier) =>
        earlier.at <= latest(earlier) &&
        earlier.at >= event.at - LOOK_BACK_MS &&
        earlier.id !== event.id &&
        perHost(earlier).some(match),
    )
    // batches from different members overlap, so the list is not in chronological order
    .sort((a, b) => a.at - b.at)
    .findLast((earlier) => perHost(earlier).some((part) => match(part) && !wasOver(part)));
}

/** The chain of causes, direct cause first. */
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

/** The events that this one explains, in chronological order. */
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
