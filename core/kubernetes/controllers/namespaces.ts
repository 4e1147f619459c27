/**
 * Namespaces that are going take everything in them with them (kubernetes pkg/controller/namespace); those that stay have a service account "default"
 * and the root certificate.
 */
import { at, listAt, type JsonMap, sameJson } from "../server/kube-object.ts";
import type { Cluster } from "./cluster.ts";

const NAME = "namespace-controller";

const ROOT_CA = "kube-root-ca.crt";
const ROOT_CA_ANNOTATIONS = {
  "kubernetes.io/description":
    "Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters.",
};

/** @param rootCa what pods verify the API server by; "": not known */
export async function furnishNamespaces(cluster: Cluster, rootCa: string): Promise<void> {
  for (const { metadata } of cluster.all("namespaces")) {
    if (metadata.deletionTimestamp !== undefined) continue;
    const name = metadata.name!;
    if (cluster.get("serviceaccounts", name, "default") === undefined) {
      await cluster.create(
        "",
        "serviceaccounts",
        { apiVersion: "v1", kind: "ServiceAccount", metadata: { name: "default", namespace: name } },
        "service-account-controller",
      );
    }
    if (rootCa !== "") await publishRootCa(cluster, name, rootCa);
  }
}

/** @returns whether something is still on its way out */
export async function emptyNamespaces(cluster: Cluster): Promise<boolean> {
  let busy = false;
  for (const namespace of cluster.all("namespaces")) {
    if (namespace.metadata.deletionTimestamp === undefined || listAt(namespace, "spec.finalizers").length === 0) continue;
    if ((await empty(cluster, namespace.metadata.name!)) > 0) busy = true;
    else
      await cluster.change("", "namespaces", namespace, "finalize", NAME, (found) => ({
        ...found,
        spec: { ...(at(found, "spec") as JsonMap | undefined), finalizers: [] },
      }));
  }
  return busy;
}

async function publishRootCa(cluster: Cluster, namespace: string, rootCa: string): Promise<void> {
  const data = { "ca.crt": rootCa };
  const found = cluster.get("configmaps", namespace, ROOT_CA);
  if (found === undefined)
    await cluster.create(
      "",
      "configmaps",
      { apiVersion: "v1", kind: "ConfigMap", metadata: { name: ROOT_CA, namespace, annotations: ROOT_CA_ANNOTATIONS }, data },
      "root-ca-cert-publisher",
    );
  else if (!sameJson(found["data"], data)) await cluster.change("", "configmaps", found, "", "root-ca-cert-publisher", (current) => ({ ...current, data }));
}

/** Deletes all objects of a namespace. @returns how many were found */
async function empty(cluster: Cluster, namespace: string): Promise<number> {
  let found = 0;
  for (const type of await cluster.door.stored()) {
    if (!type.namespaced) continue;
    const items = await cluster.door.list(type.group, type.plural, namespace);
    found += items.length;
    for (const object of items)
      if (object.metadata.deletionTimestamp === undefined || type.plural === "pods")
        await cluster.remove(type.group, type.plural, object, "namespace-controller", type.plural === "pods" ? { grace: 1 } : {});
  }
  return found;
}
