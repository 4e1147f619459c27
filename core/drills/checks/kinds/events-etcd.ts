/** The `events-etcd` check: the API servers store Events in another etcd cluster, and the properties of that cluster. */
import { randomUUID } from "node:crypto";
import * as v from "valibot";
import type { ClusterInspector } from "../cluster-inspector.ts";
import { EventsStore } from "../events-store.ts";
import { REJECTED } from "../curl.ts";
import { boolean } from "../fields.ts";
import { polledKind } from "../kind.ts";
import { quoteArgument } from "../kubectl.ts";
import { isPlaintext, listenUrls, SIDES } from "../listeners.ts";
import { hostsIn } from "../queries.ts";
import { all, bad, good, list, type Verdict } from "../verdict.ts";

const ROOT = "/registry/";
const EVENTS = `${ROOT}events/`;
const NAMESPACE = "kube-system";
const ABOUT = { kind: "Namespace", name: NAMESPACE, namespace: NAMESPACE };
/** Both APIs serve Events, with different fields. */
const APIS = [
  { root: "/api", apiVersion: "v1", fields: { involvedObject: ABOUT } },
  {
    root: "/apis",
    apiVersion: "events.k8s.io/v1",
    fields: { regarding: ABOUT, action: "Check", reportingController: "quorum-lab/drill", reportingInstance: "drill" },
  },
];

type Inspect = (stores: readonly EventsStore[], inspector: ClusterInspector) => Promise<Verdict>;

/** Creates an Event, looks for its key in both clusters, and deletes it. */
async function followEvent(
  store: EventsStore,
  { root, apiVersion, fields }: (typeof APIS)[number],
  inspector: ClusterInspector,
): Promise<Verdict | undefined> {
  const name = `drill-check-${randomUUID().slice(0, 8)}`;
  const [path, key] = [`${root}/${apiVersion}/namespaces/${NAMESPACE}/events`, `${EVENTS}${NAMESPACE}/${name}`];
  const eventTime = new Date(inspector.now()).toISOString().replace("Z", "000Z");
  const body = { apiVersion, kind: "Event", metadata: { name }, type: "Normal", reason: "DrillCheck", ...fields };
  const subject = `a new Event (${apiVersion}) from the API server on ${store.host}`;
  const api = inspector.api(store.host);
  await api.call("POST", path, { body: apiVersion === "v1" ? body : { ...body, eventTime } });
  try {
    if ((await inspector.range(key, false)).kvs.length > 0) return bad(`${subject} is stored in the main etcd cluster`);
    return (await store.keys(key)).length > 0 ? undefined : bad(`${subject} is in neither etcd cluster`);
  } finally {
    await api.find("DELETE", `${path}/${name}`);
  }
}

const storesEvents: Inspect = async (stores, inspector) => {
  const clusters = await Promise.all(stores.map(async (store) => (await store.members()).cluster));
  const other = stores.find((_, at) => clusters[at] !== clusters[0]);
  if (other !== undefined)
    return bad(`the API servers on ${stores[0]!.host} and ${other.host} store Events in different etcd clusters`);
  return all(
    await Promise.all(stores.flatMap((store) => APIS.map((api) => followEvent(store, api, inspector)))),
    `new Events from every API server are stored in cluster ${clusters[0]!}, and not in the main cluster`,
  );
};

const holdsOnlyEvents: Inspect = async ([store]) => {
  const other = (await store!.keys(ROOT)).find((key) => !key.startsWith(EVENTS));
  return other === undefined
    ? good("the cluster for Events holds no other objects")
    : bad(`the cluster for Events also holds ${other}`);
};

/** Finds the process of a member by its peer port, and looks at all of its listeners. */
function inspectListeners(from: string, peerUrl: string, inspector: ClusterInspector): Verdict | undefined {
  const peer = URL.parse(peerUrl);
  const host = inspector.hostAt(from, peer?.hostname ?? "");
  const found = (host === undefined ? [] : inspector.allSettings(host)).filter((settings) =>
    listenUrls(settings, "peer").some((url) => URL.parse(url)?.port === peer?.port),
  );
  if (found.length === 0) return bad(`not checked, because no etcd was found that listens at ${peerUrl}`);
  for (const side of SIDES) {
    const url = found.flatMap((settings) => listenUrls(settings, side)).find(isPlaintext);
    if (url !== undefined) return bad(`the member for Events on ${host!} listens for ${side}s without TLS at ${url}`);
  }
  return undefined;
}

const requiresCertificates: Inspect = async (stores, inspector) => {
  const { members } = await stores[0]!.members();
  const advertised = members.flatMap(({ clientUrls, peerUrls }) => [...clientUrls, ...peerUrls]);
  for (const [at, { host, endpoints }] of stores.entries())
    for (const url of new Set([...endpoints, ...(at === 0 ? advertised : [])])) {
      if (isPlaintext(url)) return bad(`the cluster for Events listens without TLS at ${url}`);
      const page = `https://${url.replace(/^https:\/\/|\/$/g, "")}/version`;
      const { status } = await inspector.run(host, `curl --silent --insecure --max-time 10 ${quoteArgument(page)}`);
      if (status === 0) return bad(`${url} accepts a client without a certificate`);
      if (!REJECTED.includes(status)) return bad(`not checked, because ${url} does not respond`);
    }
  // All TLS listeners of one side share their settings, so a further listener differs only in its scheme.
  return all(
    members.map(({ peerUrls }) => inspectListeners(stores[0]!.host, peerUrls[0] ?? "", inspector)),
    "the client ports and the peer ports of the cluster for Events refuse a client without a certificate",
  );
};

const survivesLoss: Inspect = async (stores, inspector) => {
  const hostOf = (from: string, url: string): string | undefined =>
    inspector.hostAt(from, URL.parse(url.includes("://") ? url : `https://${url}`)?.hostname ?? "");
  const first = stores[0]!;
  const voters = (await first.members()).members.filter(({ isLearner }) => !isLearner);
  const places = voters.map(({ peerUrls }) => hostOf(first.host, peerUrls[0] ?? ""));
  const crucial = inspector.hosts.find((host) => places.filter((one) => one === host).length * 2 >= voters.length);
  if (crucial !== undefined) return bad(`the cluster for Events would lose its quorum with ${crucial}`);
  for (const { host, endpoints } of stores) {
    const [only, ...more] = new Set(endpoints.map((url) => hostOf(host, url)));
    if (more.length === 0 && only !== host)
      return bad(`the API server on ${host} reaches the cluster for Events only through ${only ?? list(endpoints)}`);
  }
  for (const [at, { clientUrls }] of voters.entries()) {
    if (clientUrls.length === 0) return bad(`the member for Events on ${places[at] ?? "a host"} has not started`);
    // a member may advertise only a loopback address
    await (stores.find(({ host }) => host === places[at]) ?? first).keys("health", clientUrls);
  }
  return good(`the cluster for Events has ${voters.length} healthy voters, and no API server depends on another host`);
};

export const kind = polledKind({
  name: "events-etcd",
  runs: "seldom",
  needs: ["kubernetes"],
  args: ({ hosts }) =>
    v.object({
      hosts,
      "only-events": v.optional(boolean),
      mutual: v.optional(boolean),
      redundant: v.optional(boolean),
    }),
  // the lab does not see a second etcd cluster start
  lags: () => true,
  async evaluate(args, inspector): Promise<Verdict> {
    const stores: EventsStore[] = [];
    for (const host of hostsIn(args.hosts, inspector)) stores.push(await EventsStore.of(host, inspector));
    const inspect =
      (args["only-events"] && holdsOnlyEvents) ||
      (args.mutual && requiresCertificates) ||
      (args.redundant && survivesLoss);
    if (!inspect) return storesEvents(stores, inspector);
    // the main cluster has most of these properties
    for (const store of stores)
      if ((await store.members()).cluster === inspector.firstCluster)
        return bad(`the override of the API server on ${store.host} names the main etcd cluster`);
    return inspect(stores, inspector);
  },
});
