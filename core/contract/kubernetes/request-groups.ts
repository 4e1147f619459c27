/** Groups API requests into the commands that issued them. Pure: the UI groups the requests that it has received. */
import { KUBE_REQUESTS_MAX, type KubeRequest } from "./state.ts";
import { PROBE_AGENT } from "../survival/state.ts";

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
  /** the command's main request; see `mainOf` */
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
const HEALTH = /^\/(healthz|livez|readyz)/;

/** "kubectl/v1.30.1 (linux/amd64) kubernetes/abc" is kubectl. */
export function agentName(agent: string): string {
  return agent.split("/")[0]?.trim() ?? "";
}

/** Whether the request is not for a resource, such as API discovery. */
function isDiscoveryRequest(request: KubeRequest): boolean {
  return request.from === "http" && request.resource === "";
}

/**
 * Whether a user issued the request. Excludes controllers, kubelets, the lab's probes, and a kubectl that does not name
 * its command, as in a drill's checks.
 */
export function isUserRequest({ from, agent, command }: Pick<KubeRequest, "from" | "agent" | "command">): boolean {
  const name = agentName(agent);
  return from === "http" && name !== "kubelet" && name !== PROBE_AGENT && (name !== "kubectl" || command !== "");
}

/** Whether a command is worth listing. Discovery and health checks alone are not, unless a user asked or was refused. */
export function isListed({ requests, main }: KubeCommand): boolean {
  if (requests.some((request) => !isDiscoveryRequest(request))) return true;
  if (isSingleRequest(main) && !HEALTH.test(main.uri)) return true;
  const stage = main.stages?.refusal?.stage;
  return (main.command !== "" || isSingleRequest(main)) && (stage === "authentication" || stage === "authorization");
}

/** Whether the client makes one request each time that it is run. */
function isSingleRequest({ agent }: KubeRequest): boolean {
  return ["curl", "Wget"].includes(agentName(agent));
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
  const wanted = all.filter((request, at) => at >= all.length - NEWEST || !isHeartbeat(request));
  // With room for more, the next requests need no search.
  return wanted.slice(NEWEST - KUBE_REQUESTS_MAX);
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
    if (known !== undefined && !isSingleRequest(request) && (named || request.at - known.end < GAP_MS)) {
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

/**
 * The last write that failed and was not repeated, or else the last write, or else the last read.
 * @param requests at least one
 */
export function mainOf(requests: readonly KubeRequest[]): KubeRequest {
  const writes = requests.filter(isWrite);
  const target = ({ resource, namespace, name }: KubeRequest): string => `${resource}/${namespace}/${name}`;
  const lastWrites = new Set(new Map(writes.map((write) => [target(write), write])).values());
  return (
    writes.findLast((write) => isFailure(write) && lastWrites.has(write)) ??
    writes.at(-1) ??
    requests.findLast((request) => !isDiscoveryRequest(request)) ??
    requests.findLast(isFailure) ??
    requests[0]!
  );
}

/** Whether a write failed without a known result, because the client or the API server stopped waiting. */
export function mayStillWrite(request: KubeRequest): boolean {
  const { op, outcome } = request.operations.at(-1) ?? {};
  if ((op === "put" || op === "delete") && outcome === "unavailable") return true;
  return isWrite(request) && request.reason === "ClientDisconnected";
}

export function isDoneWrite({ op, outcome }: KubeRequest["operations"][number]): boolean {
  return (op === "put" || op === "delete") && outcome === "done";
}

/** A 404 on a read is not a failure: clients check for an object before they create it, and after they delete it. */
export function isFailure({ code, verb, reason, message }: KubeRequest): boolean {
  if (reason === "NotFound" || code === 404) return verb !== "get" && verb !== "watch";
  return code >= 400 || message !== "";
}
