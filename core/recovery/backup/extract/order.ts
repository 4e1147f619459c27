/** The order in which objects are applied. */
import type { BackupObjectName } from "../../../contract/backups/report.ts";
import { DEFINITIONS } from "../objects/resources.ts";

const DEFAULT_ACCOUNT = "the default ServiceAccount";
const OTHERS = "all other resources";

const ORDER = [
  "namespaces",
  DEFINITIONS,
  "priorityclasses.scheduling.k8s.io",
  "runtimeclasses.node.k8s.io",
  "storageclasses.storage.k8s.io",
  "ingressclasses.networking.k8s.io",
  "persistentvolumes",
  // before any Pod can run without them
  "networkpolicies.networking.k8s.io",
  // before the Secrets, because a token Secret without its account is deleted
  "serviceaccounts",
  "secrets",
  "configmaps",
  "clusterroles.rbac.authorization.k8s.io",
  "clusterrolebindings.rbac.authorization.k8s.io",
  "roles.rbac.authorization.k8s.io",
  "rolebindings.rbac.authorization.k8s.io",
  // before a StatefulSet creates empty ones
  "persistentvolumeclaims",
  "resourceclaimtemplates.resource.k8s.io",
  "resourceclaims.resource.k8s.io",
  "services",
  "endpoints",
  "endpointslices.discovery.k8s.io",
  // As late as possible: kubectl fails if the controller creates it between kubectl's GET and POST.
  DEFAULT_ACCOUNT,
  "pods",
  // after the claims and Pods, which may be older than the limits, and before the Pods that need their defaults
  "limitranges",
  "replicationcontrollers",
  "replicasets.apps",
  "deployments.apps",
  "statefulsets.apps",
  "daemonsets.apps",
  "jobs.batch",
  "cronjobs.batch",
  OTHERS,
  // Until the controller has computed its status, a quota rejects every object that it counts.
  "resourcequotas",
  // These would send the requests for the other objects to Pods that do not run yet.
  "apiservices.apiregistration.k8s.io",
  "validatingadmissionpolicybindings.admissionregistration.k8s.io",
  "mutatingwebhookconfigurations.admissionregistration.k8s.io",
  "validatingwebhookconfigurations.admissionregistration.k8s.io",
];
const RANKS = new Map(ORDER.map((resource, rank) => [resource, rank]));

function rankOf({ resource, name }: BackupObjectName): number {
  return (
    RANKS.get(resource === "serviceaccounts" && name === "default" ? DEFAULT_ACCOUNT : resource) ?? RANKS.get(OTHERS)!
  );
}

export function byApplyOrder(a: BackupObjectName, b: BackupObjectName): number {
  return rankOf(a) - rankOf(b) || (a.key < b.key ? -1 : 1);
}
