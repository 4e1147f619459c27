/** Finds the kubeconfigs on a lab's hosts, and sends requests with them that need etcd. */
import { readFileSync } from "../../base/platform/confinement/fs.ts";
import { decodeYaml } from "../../base/platform/decode-yaml.ts";
import { type Effect, PROBE_AGENT } from "../../contract/survival/state.ts";
import { ADMIN_CONFIG, ROOT_CONFIG } from "../../hosts/apiserver/kubernetes-pki.ts";
import type { SimulatedHost } from "../../hosts/simulated-host.ts";
import { KubeClient, NO_RESPONSE } from "../../kubernetes/client/kube-client.ts";
import { type Access, KubeconfigError, readAccess } from "../../kubernetes/client/kubeconfig.ts";
import { ApiError } from "../../kubernetes/server/api-error.ts";
import { KUBELET_KUBECONFIG } from "../../programs/kubeadm/files/kubelet.ts";
import { CALL_MS } from "./etcd-processes.ts";
import type { Target } from "./layout.ts";
import { targetOf } from "./places.ts";
import { continues, hostsOf, partial, stops, unknown } from "./wording.ts";

/** A kubelet may read it too. Without a resourceVersion, the API server reads it from etcd. */
const SERVICE = "/api/v1/namespaces/default/services/kubernetes";
const EVENT = `/api/v1/namespaces/default/events/${PROBE_AGENT}`;

/** In step mode, a request would add its own Raft messages to those that the user delivers. */
export const STEPPING = unknown("no requests are sent in step mode");

export interface ClientAnswer {
  readonly host: string;
  readonly target: Target;
  readonly answer: Effect;
  /** undefined unless it was requested */
  readonly events: Effect | undefined;
}

export function accessIn({ files }: SimulatedHost, file: string): Access[] {
  try {
    return [readAccess(file, (path) => decodeYaml(readFileSync(files.real(path))))];
  } catch (error) {
    if (error instanceof KubeconfigError) return [];
    throw error;
  }
}

/** Whether an API server runs on the host, or is meant to. */
export function hasApiserver({ apiservers, kubeadm, services }: SimulatedHost): boolean {
  return (
    apiservers.runs ||
    kubeadm?.manifests.find("kube-apiserver") !== undefined ||
    (services.has("kube-apiserver.service") && services.status("kube-apiserver").enabled)
  );
}

async function get(client: KubeClient, path: string): Promise<Effect> {
  try {
    await client.find("GET", path);
    return continues("");
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    if (error.code === NO_RESPONSE) return stops(`no response from ${new URL(client.access.server).host}`);
    // These requests do not get as far as etcd.
    return (error.code === 401 || error.code === 403 ? unknown : stops)(`the API server returned ${error.code}`);
  }
}

/** `withEvents` also reads an Event, for when another etcd cluster stores them. */
export function askClients(
  hosts: readonly SimulatedHost[],
  { withEvents, isStepping }: { readonly withEvents: boolean; readonly isStepping: boolean },
): Promise<ClientAnswer[]> {
  const clients = hosts
    .filter(({ off }) => !off)
    .flatMap((host) =>
      [ROOT_CONFIG, ADMIN_CONFIG, KUBELET_KUBECONFIG]
        .flatMap((file) => accessIn(host, file))
        .filter(({ server }, at, all) => all.findIndex((other) => other.server === server) === at)
        .map((access) => ({ host, access, target: targetOf(hosts, host, access.server) }))
        // The lab writes a kubeconfig for a host's own API server even if that is never started.
        .filter(({ target }) => target?.host !== host.name || hasApiserver(host) || host.processOf("haproxy")),
    );
  return Promise.all(
    clients.map(async ({ host, access, target }): Promise<ClientAnswer> => {
      const known = { host: host.name, target };
      if (target === null) return { ...known, answer: unknown("its address is outside this lab"), events: undefined };
      if (isStepping) return { ...known, answer: STEPPING, events: undefined };
      // Each has a new connection, which a load balancer assigns by its present state.
      const client = new KubeClient(access, host.addressBook, PROBE_AGENT, { timeoutMs: CALL_MS, now: host.clock.now });
      const [answer, events] = await Promise.all([
        get(client, SERVICE),
        withEvents ? get(client, EVENT) : undefined,
      ]).finally(() => client.close());
      return { ...known, answer, events };
    }),
  );
}

export function observedApi(clients: readonly ClientAnswer[], anyApiserverRuns: boolean): Effect {
  if (clients.length === 0)
    return anyApiserverRuns ? unknown("no remaining host has a kubeconfig") : stops("no API server is running");
  const described = ({ host, answer }: ClientAnswer): string => `on ${host}: ${answer.reason}`;
  const working = clients.filter(({ answer }) => answer.outcome === "continues");
  const failed = clients.find(({ answer }) => answer.outcome === "stops");
  const unchecked = clients.find(({ answer }) => answer.outcome === "unknown");
  if (failed !== undefined && working.length > 0) return partial(`a GET failed ${described(failed)}`);
  if (unchecked !== undefined) return unknown(`for the kubeconfig ${described(unchecked)}`);
  if (failed !== undefined) return stops(`a GET failed ${described(failed)}`);
  return clients.some(({ events }) => events?.outcome === "stops")
    ? partial("a GET of a Service succeeded, but that of an Event failed")
    : continues(`a GET succeeded on ${hostsOf(working)}`);
}
