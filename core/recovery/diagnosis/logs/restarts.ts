/**
 * Starts that succeed but leave the cluster's history: on an empty directory, or with --force-new-cluster. No single
 * line shows that they are wrong, because a first start and a deliberate recovery log the same lines.
 */
import { type History, interval } from "./history.ts";
import type { Hit } from "./member-log.ts";
import type { Meaning } from "./problems.ts";
import { RESUMED_WITH_DATA } from "./rules/etcd.ts";
import { type Message, message } from "./rules/message.ts";

/** A new cluster that has run for this long was meant to be new, or at least is not today's problem. */
const ACCEPTED_MS = 24 * 3_600_000;
/** A member that was dropped and still runs keeps connecting. */
const QUIET_MS = 15 * 60_000;

/** between two hosts */
const CLOCK_ERROR_MS = 60_000;
/** of a member that has etcd's default peer URL */
const DEFAULT_ID = "8e9e05c52164694d";

const lost = (summary: string): Message => message("member-data-lost", [], { summary });
const forced = (summary: string): Message => message("cluster-forced", [], { summary });

export const RESTARTS = {
  servesEmpty: lost("The member lost its data and restarted without it: it now serves a new, empty cluster."),
  wasEmpty: lost("The member lost its data and began a new, empty cluster. Its later starts show no restore."),
  waitsEmpty: lost("The member lost its data and restarted without it: it waits to form a new, empty cluster."),
  split: forced("The member was forced into a cluster of its own, while other members still ran in the old cluster."),
  forcedAgain: forced("The member has --force-new-cluster at every start, so each restart drops the other members."),
} as const;

/** Only a member that has data logs these. */
const SIGNS_OF_DATA: readonly Meaning[] = [
  "resumed",
  "forced-new-cluster",
  "ready",
  "leader-elected",
  "routine",
  "promoted",
  "slow-request",
  "slow-disk",
  "nospace",
  "database-corrupt",
  "database-behind-snapshot",
  "wal-corrupt",
];

export interface Restart {
  readonly history: History;
  /** The first has one of `RESTARTS` as its message. */
  readonly evidence: readonly Hit[];
}

/** The start at which the member began a cluster, unless it was restored or joined another since. */
function foundingOf(history: History): Hit | undefined {
  const start = history.last("started-empty");
  // A member that joins stays at term 0 until it hears from the leader.
  const first = history.all("first-term").find((hit) => history.isAfter(hit, start));
  if (start === undefined || first === undefined || history.isAfter(history.lastBefore("resumed", first), start))
    return undefined;
  return history.isAfter(history.last("restored"), start) ? undefined : start;
}

/** The first election after `start`, if it shows that no member with an older log took part. */
function firstElection(history: History, start: Hit): Hit | undefined {
  const election = history.all("leader-elected").find((hit) => history.isAfter(hit, start));
  return election !== undefined && /became leader|at term 2\b/.test(election.text) ? election : undefined;
}

/** The start at which the member began a cluster without data, whether or not it had data before. */
export function newClusterOf(history: History): Hit | undefined {
  const start = foundingOf(history);
  return start !== undefined && firstElection(history, start) !== undefined ? start : undefined;
}

function isRecent(history: History, start: Hit): boolean {
  return !(interval(start, history.end) > ACCEPTED_MS);
}

export function emptyRestart(history: History, all: readonly History[]): Restart | undefined {
  const start = foundingOf(history);
  if (start === undefined || !isRecent(history, start)) return undefined;
  // etcd noticed the loss itself, and exited.
  if (history.lasting.some(({ means }) => means === "member-data-lost")) return undefined;
  const election = firstElection(history, start);
  const earlier =
    signOfData(history, start) ??
    (election?.text.includes("became leader") ? olderPeer(history, start, all) : undefined);
  if (earlier === undefined) return undefined;
  // Otherwise it has found the old cluster, and the leader sent it the data.
  if (election === undefined && history.isAfter(history.last("leader-elected"), start)) return undefined;
  // With another ID, the operator has set up a new cluster on this host, or has replaced a package's default.
  const earlierId = (history.lastBefore("resumed", start) ?? history.lastBefore("started-empty", start))?.topic;
  if (earlierId && earlierId !== start.topic && (election === undefined || earlierId === DEFAULT_ID)) return undefined;
  const serving = history.isAfter(history.last("resumed"), start) ? RESTARTS.wasEmpty : RESTARTS.servesEmpty;
  const kind = election === undefined ? RESTARTS.waitsEmpty : serving;
  return { history, evidence: [as(kind, start), ...(election === undefined ? [] : [election]), earlier] };
}

const showsData = (hit: Hit): boolean => !hit.outside && (hit.means !== "resumed" || hit.message === RESUMED_WITH_DATA);

function signOfData(history: History, start: Hit): Hit | undefined {
  return SIGNS_OF_DATA.flatMap((means) => history.lastBefore(means, start) ?? []).find(showsData);
}

function peersOf(history: History, all: readonly History[]): History[] {
  const { clusterId } = history.facts;
  return all.filter((other) => other !== history && clusterId !== undefined && other.facts.clusterId === clusterId);
}

/** A line that shows the same cluster with data before this member won its first election. */
function olderPeer(history: History, start: Hit, all: readonly History[]): Hit | undefined {
  return peersOf(history, all)
    .flatMap((other) => SIGNS_OF_DATA.flatMap((means) => other.all(means)))
    .find((hit) => showsData(hit) && interval(hit, start) > CLOCK_ERROR_MS);
}

export function forcedRestart(history: History, all: readonly History[]): Restart | undefined {
  const start = history.last("forced-new-cluster");
  // K3s and RKE2 force a temporary copy at every start.
  if (start === undefined || history.facts.distribution !== undefined) return undefined;
  if (history.isAfter(history.last("started-empty"), start) || history.isAfter(history.last("restored"), start))
    return undefined;
  const left = hasGrown(history, start) ? undefined : leftBehind(history, start, all);
  if (left !== undefined) return { history, evidence: [as(RESTARTS.split, start), left] };
  // A second attempt after a start that failed is still one recovery.
  const served = history.lastBefore("ready", start);
  const previous = served && history.lastBefore("forced-new-cluster", served);
  if (previous === undefined || history.isAfter(history.last("resumed"), previous)) return undefined;
  return { history, evidence: [as(RESTARTS.forcedAgain, start), previous] };
}

/** While it replays its log, a forced member connects to the peers that it then removes. */
function hasGrown(history: History, start: Hit): boolean {
  return history
    .all("peer-connected")
    .some((hit) => history.isAfter(hit, start) && history.last("peer-removed", hit.topic) === undefined);
}

/** A line that shows a member of the old cluster running after `start`. */
function leftBehind(history: History, start: Hit, all: readonly History[]): Hit | undefined {
  const rejected = history.last("removed-peer");
  if (history.isAfter(rejected, start) && !(interval(rejected, history.end) > QUIET_MS)) return rejected;
  const isSinceStart = (hit: Hit | undefined): boolean => interval(start, hit) > 0;
  return peersOf(history, all)
    .filter((other) => !isSinceStart(other.last("stopped-by-signal")) && !isSinceStart(other.last("started-empty")))
    .map((other) => other.lasting.find(isSinceStart) ?? other.end)
    .find(isSinceStart);
}

function as(kind: Message, hit: Hit): Hit {
  return { ...hit, means: kind.means, message: kind };
}
