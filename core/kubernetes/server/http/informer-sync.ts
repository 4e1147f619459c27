/**
 * The "informer-sync" readiness check (apiserver pkg/server/healthz). Admission, authorization and authentication read
 * some resources through informers, and the server is not ready until each has been listed once. Here the watch caches
 * act as the informers.
 */
import type { Api } from "../api.ts";

const INFORMED: ReadonlySet<string> = new Set([
  ...[
    "endpoints",
    "limitranges",
    "namespaces",
    "nodes",
    "persistentvolumes",
    "pods",
    "resourcequotas",
    "secrets",
    "serviceaccounts",
    "services",
  ],
  ...[
    "clusterrolebindings",
    "clusterroles",
    "rolebindings",
    "roles",
    "mutatingwebhookconfigurations",
    "validatingwebhookconfigurations",
  ],
  ...["ingressclasses", "priorityclasses", "runtimeclasses", "storageclasses", "volumeattachments"],
]);

/** @returns "" or why the check fails */
export function informerSyncFailure(api: Api): string {
  const waiting = api
    .cacheFacts()
    .filter(({ resource, state }) => state === "filling" && INFORMED.has(resource))
    .flatMap(({ group, resource }) => api.named(group, resource)?.type ?? [])
    .filter(({ custom }) => !custom)
    .map(({ version, kind }) => `*${version}.${kind}`);
  return waiting.length === 0 ? "" : `${waiting.length} informers not started yet: [${waiting.join(" ")}]`;
}
