/** Groups API requests into the commands that issued them. Pure: the UI groups the requests that it has received. */
import { KUBE_REQUESTS_MAX, type KubeRequest } from "./kubernetes.ts";

export interface KubeCommand {
  /** does not change as requests are added */
  readonly id: string;
  readonly host: string;
  readonly at: number;
  /** ms from the start of the first request to the end of the last */
  readonly ms: number;
  /** "kubectl scale", or the client's user agent name */
  readonly words: string;
  readonly user: string;
  readonly from: KubeRequest["from"];
  readonly requests: readonly KubeRequest[];
  /** the command's main request: its last write, or else its last read */
  readonly main: KubeRequest;
  /** the revisions that it created, in order */
  readonly revisions: readonly number[];
  /** number of rejected or failed requests, excluding reads of missing objects */
  readonly failed: number;
}

/** Without a session ID, requests that are less than this far apart form one command. */
const GAP_MS = 1500;
/** This many of the newest requests are always retained, heartbeats included. */
const NEWEST = 200;

/** "kubectl/v1.30.1 (linux/amd64) kubernetes/abc" is kubectl. */
export function agentName(agent: string): string {
  return agent.split("/")[0]?.trim() ?? "";
}

/** Whether the request is not for a resource, such as API discovery. */
export function isDiscoveryRequest(request: KubeRequest): boolean {
  return request.from === "http" && request.resource === "";
}

/**
 * Whether a user issued the request. Excludes controllers, kubelets, and a kubectl that does not name its command, as
 * in a drill's checks.
 */
export function isUserRequest({ from, agent, command }: KubeRequest): boolean {
  const name = agentName(agent);
  return from === "http" && name !== "kubelet" && (name !== "kubectl" || command !== "");
}

/** A request for a Lease: node heartbeats and leader election, which never stop. */
function isLease(request: KubeRequest): boolean {
  return request.resource === "leases" && request.group === "coordination.k8s.io";
}

/** A periodic Lease request that no user issued. */
export function isHeartbeat(request: KubeRequest): boolean {
  return isLease(request) && !isUserRequest(request);
}

/**
 * Appends requests to a bounded list. Heartbeats are evicted first, except for the newest, so that a user's requests
 * from minutes ago are still there.
 */
export function retainedRequests(before: readonly KubeRequest[], more: readonly KubeRequest[]): readonly KubeRequest[] {
  const all = [...before, ...more];
  if (all.length <= KUBE_REQUESTS_MAX) return all;
  return all.filter((request, at) => at >= all.length - NEWEST || !isHeartbeat(request)).slice(-KUBE_REQUESTS_MAX);
}

/** @param requests in chronological order @returns newest first */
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

/** Whether the request is a write, successful or not. */
export function isWrite({ verb, resource }: KubeRequest): boolean {
  return resource !== "" && WRITES.has(verb);
}

/** @param requests at least one */
export function mainOf(requests: readonly KubeRequest[]): KubeRequest {
  return requests.findLast(isWrite) ?? requests.findLast((request) => !isDiscoveryRequest(request)) ?? requests[0]!;
}

export function isDoneWrite({ op, outcome }: KubeRequest["operations"][number]): boolean {
  return (op === "put" || op === "delete") && outcome === "done";
}

/** A 404 on a read is not a failure: clients check for an object before they create it. */
function isFailure({ code, verb }: KubeRequest): boolean {
  return code >= 400 && !(code === 404 && (verb === "get" || verb === "watch"));
}
