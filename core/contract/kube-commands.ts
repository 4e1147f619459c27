/** Requests put together to the commands that made them. Pure: the window groups what it was told. */
import { KUBE_REQUESTS_MAX, type KubeRequest } from "./kubernetes.ts";

export interface KubeCommand {
  /** stable while it grows */
  readonly id: string;
  readonly host: string;
  readonly at: number;
  /** from its first request's beginning to its last one's end, ms */
  readonly ms: number;
  /** "kubectl scale", or what the client calls itself */
  readonly words: string;
  readonly user: string;
  readonly from: KubeRequest["from"];
  readonly requests: readonly KubeRequest[];
  /** the one that it was made for: its last write, or the last thing that it read */
  readonly main: KubeRequest;
  /** revisions that it made, in order */
  readonly revisions: readonly number[];
  /** requests that were refused or failed; reads of what is not there are none */
  readonly failed: number;
}

/** A client that names no session: what it asks within this time is one command. */
const GAP_MS = 1500;
/** Of the requests that are kept, so many of the last ones are kept whatever they are. */
const NEWEST = 200;

/** "kubectl/v1.30.1 (linux/amd64) kubernetes/abc" is kubectl. */
export function agentName(agent: string): string {
  return agent.split("/")[0]?.trim() ?? "";
}

/** A request that is part of a client's getting to know the server. */
export function isHousekeeping(request: KubeRequest): boolean {
  return request.from === "http" && request.resource === "";
}

/** Somebody asked for it: no controller, no kubelet that tells of its node, and no kubectl that does not say what it does, as a drill's checks do. */
export function isByHand({ from, agent, command }: KubeRequest): boolean {
  const name = agentName(agent);
  return from === "http" && name !== "kubelet" && (name !== "kubectl" || command !== "");
}

/** A write of a Lease: heartbeats and elections, which go on all the time. */
function isLease(request: KubeRequest): boolean {
  return request.resource === "leases" && request.group === "coordination.k8s.io";
}

/** A controller's heartbeat, which says nothing of what somebody did. */
export function isHeartbeat(request: KubeRequest): boolean {
  return isLease(request) && !isByHand(request);
}

/**
 * The requests that are kept when more come, bounded. Heartbeats never end: but for the newest ones they make room first, so that what
 * somebody asked minutes ago is still there.
 */
export function keptRequests(before: readonly KubeRequest[], more: readonly KubeRequest[]): readonly KubeRequest[] {
  const all = [...before, ...more];
  if (all.length <= KUBE_REQUESTS_MAX) return all;
  return all.filter((request, at) => at >= all.length - NEWEST || !isHeartbeat(request)).slice(-KUBE_REQUESTS_MAX);
}

/** @param requests in order of time. @returns newest first */
export function commandsOf(requests: readonly KubeRequest[]): KubeCommand[] {
  const groups: { key: string; end: number; requests: KubeRequest[] }[] = [];
  const open = new Map<string, (typeof groups)[number]>();
  for (const request of [...requests].sort((a, b) => a.at - b.at || a.id - b.id)) {
    const named = request.session !== "";
    const key = named
      ? `session ${request.session}`
      : `${request.from} ${request.host} ${request.life} ${request.agent} ${request.user}`;
    const known = open.get(key);
    const end = request.at + request.ms;
    if (known !== undefined && (named || request.at - known.end < GAP_MS)) {
      known.requests.push(request);
      known.end = Math.max(known.end, end);
      continue;
    }
    const group = { key, end, requests: [request] };
    groups.push(group);
    open.set(key, group);
  }
  return groups.map(commandOf).reverse();
}

function commandOf({
  end,
  requests,
}: {
  readonly end: number;
  readonly requests: readonly KubeRequest[];
}): KubeCommand {
  const [first] = requests as readonly [KubeRequest];
  const revisions = requests.flatMap((request) =>
    request.operations.filter(isDoneWrite).map(({ revision }) => revision),
  );
  return {
    id: `${first.host}/${first.life}/${first.id}`,
    host: first.host,
    at: first.at,
    ms: end - first.at,
    words: first.command !== "" ? first.command : agentName(first.agent),
    user: first.user,
    from: first.from,
    requests,
    main: mainOf(requests),
    revisions,
    failed: requests.filter(isFailure).length,
  };
}

const WRITES: ReadonlySet<string> = new Set(["create", "update", "patch", "delete", "deletecollection"]);

/** It asked for a write, whatever came of it. */
export function isWrite({ verb, resource }: KubeRequest): boolean {
  return resource !== "" && WRITES.has(verb);
}

/** @param requests one at least */
export function mainOf(requests: readonly KubeRequest[]): KubeRequest {
  return requests.findLast(isWrite) ?? requests.findLast((request) => !isHousekeeping(request)) ?? requests[0]!;
}

export function isDoneWrite({ op, outcome }: KubeRequest["operations"][number]): boolean {
  return (op === "put" || op === "delete") && outcome === "done";
}

/** What a client looks for and does not find before it creates it is no failure. */
function isFailure({ code, verb }: KubeRequest): boolean {
  return code >= 400 && !(code === 404 && (verb === "get" || verb === "watch"));
}
