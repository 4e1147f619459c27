/** Endpoints of services: the addresses of the ready pods that they select (kubernetes pkg/controller/endpoint). */
import type { KubeObject } from "../schema/index.ts";
import { at, isMap, type JsonMap, listAt, sameJson, textAt } from "../server/kube-object.ts";
import type { Cluster } from "./cluster.ts";
import { isReady } from "../server/conditions.ts";
import type { Labels } from "./mirror.ts";
import { ownerOf } from "./pods.ts";

const NAME = "endpoint-controller";
const SLICES = "endpointslice-controller";

/** A port by the number or the name that stands in the service. */
function targetPort(pod: KubeObject, port: JsonMap): number | undefined {
  const target = port["targetPort"] ?? port["port"];
  if (typeof target === "number") return target;
  const named = listAt(pod, "spec.containers")
    .flatMap((container) => listAt(container, "ports"))
    .filter(isMap);
  const found = named.find((one) => one["name"] === target)?.["containerPort"];
  return typeof found === "number" ? found : undefined;
}

interface Behind {
  /** pods that the service selects and that have an address */
  readonly pods: readonly KubeObject[];
  readonly ports: readonly JsonMap[];
}

function behind(service: KubeObject, selected: readonly KubeObject[]): Behind {
  const chosen = selected
    .filter((pod) => pod.metadata.deletionTimestamp === undefined && textAt(pod, "status.podIP") !== "")
    .sort((a, b) => (a.metadata.name! < b.metadata.name! ? -1 : 1));
  const ports = listAt(service, "spec.ports")
    .filter(isMap)
    .flatMap((port) => {
      const number = chosen[0] === undefined ? undefined : targetPort(chosen[0], port);
      return number === undefined ? [] : [{ name: port["name"] ?? "", port: number, protocol: port["protocol"] ?? "TCP" }];
    });
  return { pods: chosen, ports };
}

const referenceTo = ({ metadata: { namespace, name, uid } }: KubeObject): JsonMap => ({ kind: "Pod", namespace, name, uid });

function subsetsOf({ pods, ports }: Behind): JsonMap[] {
  if (pods.length === 0) return [];
  const address = (pod: KubeObject): JsonMap => ({ ip: textAt(pod, "status.podIP"), nodeName: textAt(pod, "spec.nodeName"), targetRef: referenceTo(pod) });
  const ready = pods.filter(isReady).map(address);
  const waiting = pods.filter((pod) => !isReady(pod)).map(address);
  const named = ports.map(({ name, ...port }) => (name === "" ? port : { name, ...port }));
  return [
    {
      ...(ready.length === 0 ? {} : { addresses: ready }),
      ...(waiting.length === 0 ? {} : { notReadyAddresses: waiting }),
      ...(named.length === 0 ? {} : { ports: named }),
    },
  ];
}

/** The same as clients of today read it (kubernetes pkg/controller/endpointslice): one slice, since nobody here has a hundred pods behind a service. */
async function syncSlice(cluster: Cluster, service: KubeObject, { pods, ports }: Behind): Promise<void> {
  const { name = "", namespace = "", labels } = service.metadata;
  const endpoints = pods.map((pod) => ({
    addresses: [textAt(pod, "status.podIP")],
    conditions: { ready: isReady(pod), serving: isReady(pod), terminating: false },
    targetRef: referenceTo(pod),
    nodeName: textAt(pod, "spec.nodeName"),
  }));
  const [known] = cluster.ownedBy("endpointslices", service);
  if (known === undefined) {
    const metadata = {
      generateName: `${name}-`,
      namespace,
      labels: { ...labels, "endpointslice.kubernetes.io/managed-by": "endpointslice-controller.k8s.io", "kubernetes.io/service-name": name },
      ownerReferences: [ownerOf(service)],
    };
    await cluster.create(
      "discovery.k8s.io",
      "endpointslices",
      { apiVersion: "discovery.k8s.io/v1", kind: "EndpointSlice", metadata, addressType: "IPv4", endpoints, ports },
      SLICES,
    );
  } else if (!sameJson(listAt(known, "endpoints"), endpoints) || !sameJson(listAt(known, "ports"), ports)) {
    await cluster.change("discovery.k8s.io", "endpointslices", known, "", SLICES, (found) => ({ ...found, endpoints, ports }));
  }
}

export async function syncEndpoints(cluster: Cluster): Promise<void> {
  for (const service of cluster.all("services")) {
    const selector = at(service, "spec.selector");
    if (!isMap(selector)) continue;
    const { name = "", namespace = "" } = service.metadata;
    const found = behind(service, cluster.labelled("pods", namespace, selector as Labels));
    const subsets = subsetsOf(found);
    const known = cluster.get("endpoints", namespace, name);
    const labels = service.metadata.labels;
    if (known === undefined) {
      await cluster.create(
        "",
        "endpoints",
        {
          apiVersion: "v1",
          kind: "Endpoints",
          metadata: { name, namespace, ...(labels === undefined ? {} : { labels }) },
          ...(subsets.length === 0 ? {} : { subsets }),
        },
        NAME,
      );
    } else if (!sameJson(listAt(known, "subsets"), subsets)) await cluster.change("", "endpoints", known, "", NAME, (current) => ({ ...current, subsets }));
    await syncSlice(cluster, service, found);
  }
  for (const endpoints of cluster.all("endpoints")) {
    const { name = "", namespace = "" } = endpoints.metadata;
    const own = endpoints.metadata.managedFields?.some(({ manager }) => manager === NAME) ?? true;
    if (own && !(namespace === "default" && name === "kubernetes") && cluster.get("services", namespace, name) === undefined)
      await cluster.remove("", "endpoints", endpoints, NAME);
  }
}
