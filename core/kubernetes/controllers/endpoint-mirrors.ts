/**
 * Mirrors the manually created Endpoints of a Service without a selector, such as an external etcd, to one
 * EndpointSlice per subset (kubernetes pkg/controller/endpointslicemirroring).
 */
import type { KubeObject } from "../schema/index.ts";
import { at, isPlainObject, type JsonMap, listAt, sameJson } from "../server/objects/kube-object.ts";
import type { Cluster } from "./cluster.ts";
import { ownerOf } from "./pods.ts";

/** This controller's service account has the required permissions. */
const NAME = "endpointslice-controller";

function contentOf(subset: unknown): { readonly endpoints: JsonMap[]; readonly ports: JsonMap[] } {
  const reported = (field: string, ready: boolean): JsonMap[] =>
    listAt(subset, field)
      .filter(isPlainObject)
      .map(({ ip, ...rest }) => ({ addresses: [ip], conditions: { ready }, ...rest }));
  const ports = listAt(subset, "ports").filter(isPlainObject);
  return {
    endpoints: [...reported("addresses", true), ...reported("notReadyAddresses", false)],
    ports: ports.map((port) => ({ name: "", ...port })),
  };
}

function slicesOf(cluster: Cluster, endpoints: KubeObject): JsonMap[] {
  const { name = "", namespace = "", labels: own = {} } = endpoints.metadata;
  const service = cluster.get("services", namespace, name);
  if (
    service === undefined ||
    at(service, "spec.selector") !== undefined ||
    own["endpointslice.kubernetes.io/skip-mirror"] === "true"
  )
    return [];
  const labels = {
    ...own,
    "endpointslice.kubernetes.io/managed-by": "endpointslicemirroring-controller.k8s.io",
    "kubernetes.io/service-name": name,
  };
  return listAt(endpoints, "subsets").map((subset) => {
    const content = contentOf(subset);
    return {
      apiVersion: "discovery.k8s.io/v1",
      kind: "EndpointSlice",
      metadata: { generateName: `${name}-`, namespace, labels, ownerReferences: [ownerOf(endpoints)] },
      addressType: String(listAt(content.endpoints[0], "addresses")[0]).includes(":") ? "IPv6" : "IPv4",
      ...content,
    };
  });
}

const isLike = (slice: KubeObject, wanted: JsonMap): boolean =>
  sameJson(slice.metadata.labels, at(wanted, "metadata.labels")) &&
  ["endpoints", "ports"].every((field) => sameJson(listAt(slice, field), wanted[field]));

export async function mirrorEndpoints(cluster: Cluster): Promise<void> {
  for (const endpoints of cluster.all("endpoints")) {
    const left = [...cluster.ownedBy("endpointslices", endpoints)];
    for (const wanted of slicesOf(cluster, endpoints)) {
      const found = left.findIndex((slice) => isLike(slice, wanted));
      if (found >= 0) left.splice(found, 1);
      else await cluster.create("discovery.k8s.io", "endpointslices", wanted, NAME);
    }
    for (const slice of left) await cluster.remove("discovery.k8s.io", "endpointslices", slice, NAME);
  }
}
