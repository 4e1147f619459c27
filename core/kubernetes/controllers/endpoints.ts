/** Endpoints of services: the addresses of the ready pods that they select (kubernetes pkg/controller/endpoint). */
import { hasChange } from "../../base/platform/kubernetes-changes/index.ts";
import type { KubeObject } from "../schema/index.ts";
import { at, isPlainObject, type JsonMap, listAt, sameJson, textAt } from "../server/objects/kube-object.ts";
import type { Cluster } from "./cluster.ts";
import { isReady } from "../server/objects/conditions.ts";
import type { Labels } from "./object-cache.ts";
import { isPodTerminal, ownerOf } from "./pods.ts";

const NAME = "endpoint-controller";
const SLICES = "endpointslice-controller";
const MANAGED_BY = "endpoints.kubernetes.io/managed-by";

/** Resolves a Service's targetPort, which is a number or a name. */
function targetPort(pod: KubeObject, port: JsonMap): number | undefined {
  const target = port["targetPort"] ?? port["port"];
  if (typeof target === "number") return target;
  const named = listAt(pod, "spec.containers")
    .flatMap((container) => listAt(container, "ports"))
    .filter(isPlainObject);
  const found = named.find((one) => one["name"] === target)?.["containerPort"];
  return typeof found === "number" ? found : undefined;
}

interface Behind {
  readonly service: KubeObject;
  /** pods that the service selects and that have an address */
  readonly pods: readonly KubeObject[];
  readonly ports: readonly JsonMap[];
}

function behind(service: KubeObject, selected: readonly KubeObject[]): Behind {
  const chosen = selected
    .filter((pod) => !isPodTerminal(pod) && textAt(pod, "status.podIP") !== "")
    .sort((a, b) => (a.metadata.name! < b.metadata.name! ? -1 : 1));
  const ports = listAt(service, "spec.ports")
    .filter(isPlainObject)
    .flatMap((port) => {
      const number = chosen[0] === undefined ? undefined : targetPort(chosen[0], port);
      return number === undefined
        ? []
        : [{ name: port["name"] ?? "", port: number, protocol: port["protocol"] ?? "TCP" }];
    });
  return { service, pods: chosen, ports };
}

const referenceTo = ({ metadata: { namespace, name, uid } }: KubeObject): JsonMap => ({
  kind: "Pod",
  namespace,
  name,
  uid,
});

const isGoing = (pod: KubeObject): boolean => pod.metadata.deletionTimestamp !== undefined;
const publishesAll = (service: KubeObject): boolean => at(service, "spec.publishNotReadyAddresses") === true;
const isServed = (service: KubeObject, pod: KubeObject): boolean =>
  publishesAll(service) || (isReady(pod) && !isGoing(pod));

/** The pods of a StatefulSet have their own DNS names under the Service's name. */
function hostnameOf(service: KubeObject, pod: KubeObject): JsonMap {
  const hostname = textAt(pod, "spec.hostname");
  return hostname !== "" && textAt(pod, "spec.subdomain") === service.metadata.name ? { hostname } : {};
}

function labelsOf(service: KubeObject): Labels {
  return {
    ...service.metadata.labels,
    ...(textAt(service, "spec.clusterIP") === "None" && { "service.kubernetes.io/headless": "" }),
  };
}

function subsetsOf({ service, pods: all, ports }: Behind): JsonMap[] {
  const pods = all.filter((pod) => publishesAll(service) || !isGoing(pod));
  if (pods.length === 0) return [];
  const address = (pod: KubeObject): JsonMap => ({
    ip: textAt(pod, "status.podIP"),
    ...hostnameOf(service, pod),
    nodeName: textAt(pod, "spec.nodeName"),
    targetRef: referenceTo(pod),
  });
  const ready = pods.filter((pod) => isServed(service, pod)).map(address);
  const waiting = pods.filter((pod) => !isServed(service, pod)).map(address);
  const named = ports.map(({ name, ...port }) => (name === "" ? port : { name, ...port }));
  return [
    {
      ...(ready.length === 0 ? {} : { addresses: ready }),
      ...(waiting.length === 0 ? {} : { notReadyAddresses: waiting }),
      ...(named.length === 0 ? {} : { ports: named }),
    },
  ];
}

/**
 * Writes the EndpointSlice (kubernetes pkg/controller/endpointslice). One slice is enough, because no Service in a lab
 * has a hundred pods.
 */
async function syncSlice(cluster: Cluster, { service, pods, ports }: Behind): Promise<void> {
  const { name = "", namespace = "" } = service.metadata;
  const labels = {
    ...labelsOf(service),
    "endpointslice.kubernetes.io/managed-by": "endpointslice-controller.k8s.io",
    "kubernetes.io/service-name": name,
  };
  const endpoints = pods.map((pod) => ({
    addresses: [textAt(pod, "status.podIP")],
    conditions: { ready: isServed(service, pod), serving: isReady(pod), terminating: isGoing(pod) },
    ...hostnameOf(service, pod),
    targetRef: referenceTo(pod),
    nodeName: textAt(pod, "spec.nodeName"),
  }));
  const [known] = cluster.ownedBy("endpointslices", service);
  const ready = (of: readonly unknown[]): number => of.filter((one) => at(one, "conditions.ready") === true).length;
  cluster.compared(SLICES, service, () =>
    known === undefined
      ? { EndpointSlices: [1, 0] }
      : { "ready endpoints": [ready(endpoints), ready(listAt(known, "endpoints"))] },
  );
  if (known === undefined) {
    const metadata = { generateName: `${name}-`, namespace, labels, ownerReferences: [ownerOf(service)] };
    await cluster.create(
      "discovery.k8s.io",
      "endpointslices",
      { apiVersion: "discovery.k8s.io/v1", kind: "EndpointSlice", metadata, addressType: "IPv4", endpoints, ports },
      SLICES,
    );
  } else if (
    !sameJson(listAt(known, "endpoints"), endpoints) ||
    !sameJson(listAt(known, "ports"), ports) ||
    !sameJson(known.metadata.labels, labels)
  ) {
    await cluster.change("discovery.k8s.io", "endpointslices", known, "", SLICES, (found) => ({
      ...found,
      metadata: { ...found.metadata, labels },
      endpoints,
      ports,
    }));
  }
}

async function syncSubsets(cluster: Cluster, found: Behind): Promise<void> {
  const { service } = found;
  const { name = "", namespace = "" } = service.metadata;
  const subsets = subsetsOf(found);
  const known = cluster.get("endpoints", namespace, name);
  const labels = {
    ...labelsOf(service),
    ...(hasChange(cluster.release, "endpointsManagedBy") && { [MANAGED_BY]: NAME }),
  };
  const ready = (of: readonly unknown[]): number => of.flatMap((subset) => listAt(subset, "addresses")).length;
  cluster.compared(NAME, service, () =>
    known === undefined
      ? { Endpoints: [1, 0] }
      : { "ready addresses": [ready(subsets), ready(listAt(known, "subsets"))] },
  );
  if (known === undefined)
    await cluster.create(
      "",
      "endpoints",
      { apiVersion: "v1", kind: "Endpoints", metadata: { name, namespace, labels }, subsets },
      NAME,
    );
  else if (!sameJson(listAt(known, "subsets"), subsets) || !sameJson(known.metadata.labels ?? {}, labels))
    await cluster.change("", "endpoints", known, "", NAME, (current) => ({
      ...current,
      metadata: { ...current.metadata, labels },
      subsets,
    }));
}

/** @param served the UIDs of Endpoints that had a Service; they are deleted with it, regardless of who created them */
export async function syncEndpoints(cluster: Cluster, served: Set<string>): Promise<void> {
  for (const service of cluster.all("services")) {
    const selector = at(service, "spec.selector");
    if (!isPlainObject(selector) || textAt(service, "spec.type") === "ExternalName") continue;
    const found = behind(service, cluster.labelled("pods", service.metadata.namespace ?? "", selector as Labels));
    await cluster.reconcile(NAME, service, () => syncSubsets(cluster, found));
    await cluster.reconcile(SLICES, service, () => syncSlice(cluster, found));
  }
  for (const endpoints of cluster.all("endpoints")) {
    const { name = "", namespace = "", uid = "", managedFields } = endpoints.metadata;
    if (namespace === "default" && name === "kubernetes") continue;
    if (cluster.get("services", namespace, name) !== undefined) served.add(uid);
    else if (served.has(uid) || (managedFields?.some(({ manager }) => manager === NAME) ?? true))
      await cluster.remove("", "endpoints", endpoints, NAME);
  }
  const uids = new Set(cluster.all("endpoints").map(({ metadata }) => metadata.uid));
  for (const uid of served) if (!uids.has(uid)) served.delete(uid);
}
