/**
 * Predicts whether the Kubernetes API continues after the loss of some hosts. It follows each remaining client's
 * connection through load balancers and API servers to etcd. Pure.
 */
import type { Effect } from "../../contract/survival/state.ts";
import {
  type ApiClient,
  type Apiserver,
  type Backend,
  type Balancer,
  clustersOf,
  hasLink,
  isSamePlace,
  memberAt,
  type Place,
  type Target,
} from "./layout.ts";
import { type Loss, predictMember } from "./predict-etcd.ts";
import { predictOwners } from "./virtual-ips.ts";
import { continues, hostsOf, listed, located, partial, stops, unknown } from "./wording.ts";

/** What a program gets from an address. */
interface Route extends Effect {
  /** Nothing accepts the connection or the request, so a caller with other addresses uses those. */
  readonly isRefused?: true;
}

/** Load balancers can be chained, and by mistake in a loop. */
const HOPS_MAX = 5;

const refused = (reason: string): Route => ({ ...stops(reason), isRefused: true });
const withOutcome = <T extends Effect>(effects: readonly T[], outcome: Effect["outcome"]): T[] =>
  effects.filter((effect) => effect.outcome === outcome);

function follow(from: string, target: Target, loss: Loss, hops: number): Route {
  if (target === null) return unknown(`${from} uses an address outside this lab`);
  if (hops > HOPS_MAX) return stops("the load balancers form a loop");
  const { layout, lost } = loss;
  const { host, port } = target;
  if (!layout.hosts.includes(host)) return throughVirtualIp(from, target, loss, hops);
  const balancer = layout.balancers.find((one) => isSamePlace(one, target));
  const apiserver = layout.apiservers.find((one) => isSamePlace(one, target));
  if (lost.has(host)) {
    if (balancer !== undefined) return refused(`the load balancer is on ${host}`);
    return refused(`the address is that of ${apiserver === undefined ? host : `the API server on ${host}`}`);
  }
  if (hasLink(layout.cuts, from, host)) return refused(`${from} is cut off from ${host}`);
  if (balancer !== undefined) return throughBalancer(balancer, loss, hops + 1);
  if (apiserver !== undefined) return throughApiserver(apiserver, loss, hops + 1);
  for (const cluster of clustersOf(layout)) {
    const member = memberAt(cluster, target);
    if (member === undefined) continue;
    if (member.state === "down") return refused(`the member on ${host} is down`);
    if (member.isLearner) return refused(`the member on ${host} is a learner`);
    const effect = predictMember(member, cluster, loss);
    return effect.outcome === "continues" && cluster.alarms.length > 0
      ? partial(`etcd has raised ${listed(cluster.alarms)}, so writes fail`)
      : effect;
  }
  return layout.listening.some((one) => isSamePlace(one, target))
    ? unknown(`the lab cannot follow requests through the program at ${host}:${port}`)
    : refused(`nothing listens at ${host}:${port}`);
}

function throughVirtualIp(from: string, { host: address, port }: Place, loss: Loss, hops: number): Route {
  const virtualIp = loss.layout.virtualIps.find((one) => one.address === address);
  const owners = virtualIp === undefined ? [] : predictOwners(virtualIp, from, loss);
  const before = virtualIp?.owners ?? [];
  if (owners.length === 0)
    return refused(
      before.length === 0
        ? `no host has the virtual IP ${address}`
        : `the virtual IP is on ${listed(before)}, and no other host takes it over`,
    );
  const routes = owners.map((host) => follow(from, { host, port }, loss, hops));
  const [first] = routes as [Route];
  if (routes.some(({ outcome }) => outcome !== first.outcome))
    return unknown(`it depends on whether ${listed(owners, "or")} gets the virtual IP`);
  const verb = owners.every((host) => before.includes(host)) ? "stays on" : "moves to";
  const where = `the virtual IP ${verb} ${listed(owners, "or")}`;
  return {
    ...first,
    reason: owners.length > 1 && first.outcome === "continues" ? where : `${where}, and ${first.reason}`,
  };
}

/** The effect of spreading requests over routes, of which there is at least one. */
function spread(routes: readonly Effect[]): Effect {
  const failing = routes.find(({ outcome }) => outcome === "stops" || outcome === "partial");
  const [doubtful] = withOutcome(routes, "unknown");
  if (doubtful !== undefined) return unknown(doubtful.reason);
  if (failing === undefined) return continues(routes[0]!.reason);
  return routes.every(({ outcome }) => outcome === "stops") ? stops(failing.reason) : partial(failing.reason);
}

/** etcd's client skips the endpoints that refuse it, and uses all others in turn. */
function throughEndpoints(host: string, endpoints: readonly Target[], loss: Loss, hops: number): Effect {
  const routes = endpoints.map((endpoint) => follow(host, endpoint, loss, hops));
  const used = routes.filter(({ isRefused }) => isRefused !== true);
  if (used.length > 0) return spread(used);
  // An endpoint outside the lab is never refused.
  const places = endpoints as readonly Place[];
  const areMembers = places.every((place) => clustersOf(loss.layout).some((cluster) => memberAt(cluster, place)));
  return stops(
    areMembers && places.length > 0 && places.every((place) => loss.lost.has(place.host))
      ? `the API server on ${host} uses only ${located("member", places)}`
      : `the API server on ${host} cannot use etcd: ${routes[0]?.reason ?? "it has no endpoint"}`,
  );
}

function throughApiserver({ host, isServing, etcd, overrides }: Apiserver, loss: Loss, hops: number): Effect {
  const main = throughEndpoints(host, etcd, loss, hops);
  if (main.outcome === "stops" || main.outcome === "unknown") return main;
  if (!isServing) return unknown(`the API server on ${host} is not serving now`);
  if (main.outcome === "partial") return main;
  for (const { resource, etcd: endpoints } of overrides) {
    const { outcome, reason } = throughEndpoints(host, endpoints, loss, hops);
    if (outcome === "unknown") return unknown(`for ${resource}, ${reason}`);
    if (outcome !== "continues")
      return partial(`requests for ${resource} fail, and health checks may too: for ${resource}, ${reason}`);
  }
  return continues(`the API server on ${host} reaches etcd`);
}

function throughBalancer({ host, backends, usesFirst }: Balancer, loss: Loss, hops: number): Effect {
  const subject = `the load balancer on ${host}`;
  if (typeof backends === "string") return unknown(`${subject} ${backends}`);
  const all = backends.map((backend): Backend & Route => ({ ...backend, ...follow(host, backend.target, loss, hops) }));
  if (all.length === 0) return stops(`${subject} has no backends`);
  if (all.every(({ outcome }) => outcome === "stops"))
    return stops(all.find(({ isRefused }) => isRefused !== true)?.reason ?? `${subject} reaches none of its backends`);
  const inRotation = all.filter(
    ({ check, outcome, isRefused }) => !(check === "health" ? outcome === "stops" : check === "port" && isRefused),
  );
  const active = inRotation.filter(({ isBackup }) => !isBackup);
  const used = active.length === 0 ? inRotation.slice(0, 1) : usesFirst ? active.slice(0, 1) : active;
  const places = (some: readonly Backend[]): string => hostsOf(some.flatMap(({ target }) => target ?? []));
  const dead = used.filter(({ isRefused }) => isRefused);
  if (dead.length > 0) return unknown(`${subject} does not check ${places(dead)}, so requests depend on its retries`);
  const unsure = used.find(({ check, outcome }) => check === "health" && outcome === "partial");
  if (unsure !== undefined) return unknown(`${subject} may stop using ${places([unsure])}: ${unsure.reason}`);
  const effect = spread(used);
  const broken = withOutcome(used, "stops");
  if (effect.outcome === "continues") return continues(`${subject} uses ${places(used)}`);
  return broken.length > 0 && effect.outcome !== "unknown"
    ? {
        ...effect,
        reason: `${subject} does not check readiness, and keeps using ${places(broken)}: ${broken[0]!.reason}`,
      }
    : effect;
}

function predictClient({ host, target, works }: ApiClient, loss: Loss): Effect {
  const { outcome, reason } = follow(host, target, loss, 0);
  // The layout does not show every problem, such as an expired certificate.
  return outcome === "continues" && !works
    ? unknown(`the kubeconfig on ${host} is not known to work even now`)
    : { outcome, reason };
}

export function predictApi(loss: Loss): Effect {
  const { layout, lost } = loss;
  const apiservers = layout.apiservers.filter(({ host }) => !lost.has(host));
  if (apiservers.length === 0) return stops("no API server is left");
  const direct = apiservers.map((one) => ({ host: one.host, ...throughApiserver(one, loss, 0) }));
  if (direct.every(({ outcome }) => outcome === "stops")) return stops(direct[0]!.reason);
  const clients = layout.clients
    .filter(({ host }) => !lost.has(host))
    .map((client) => ({ ...client, ...predictClient(client, loss) }));
  if (clients.length === 0) return unknown("no remaining host has a kubeconfig");
  const effect = spread(clients);
  if (effect.outcome === "unknown") return effect;
  if (effect.outcome === "stops") {
    const working = withOutcome(direct, "continues");
    return working.length === 0
      ? effect
      : stops(`${effect.reason}; clients cannot reach ${located("working API server", working)}`);
  }
  if (effect.outcome === "partial") {
    const failing = clients.filter(({ reason }) => reason === effect.reason);
    return failing.length === clients.length ? effect : partial(`for clients on ${hostsOf(failing)}, ${effect.reason}`);
  }
  const balanced = clients.find(
    ({ target }) => !layout.hosts.includes(target!.host) || layout.balancers.some((one) => isSamePlace(one, target!)),
  );
  const targets = clients.map(({ target }) => target!);
  return continues(balanced?.reason ?? `the remaining clients use ${located("API server", targets)}`);
}
