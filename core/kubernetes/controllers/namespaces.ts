/** Gives every namespace the "default" service account and the root CA ConfigMap. */
import { sameJson } from "../server/objects/kube-object.ts";
import type { Cluster } from "./cluster.ts";

const ROOT_CA = "kube-root-ca.crt";
const ROOT_CA_ANNOTATIONS = {
  "kubernetes.io/description":
    "Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters.",
};

/** @param rootCa the CA with which pods verify the API server; "" if unknown */
export async function ensureNamespaceDefaults(cluster: Cluster, rootCa: string): Promise<void> {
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

async function publishRootCa(cluster: Cluster, namespace: string, rootCa: string): Promise<void> {
  const data = { "ca.crt": rootCa };
  const found = cluster.get("configmaps", namespace, ROOT_CA);
  if (found === undefined)
    await cluster.create(
      "",
      "configmaps",
      {
        apiVersion: "v1",
        kind: "ConfigMap",
        metadata: { name: ROOT_CA, namespace, annotations: ROOT_CA_ANNOTATIONS },
        data,
      },
      "root-ca-cert-publisher",
    );
  else if (!sameJson(found["data"], data))
    await cluster.change("", "configmaps", found, "", "root-ca-cert-publisher", (current) => ({ ...current, data }));
}
