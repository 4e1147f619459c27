/** The built-in resources that are stored in etcd, with the names that their Go types do not give. */
import { kindVersions, type KindVersion } from "./kinds.ts";

/** A built-in resource that is stored in etcd. */
export interface UpstreamResource {
  /** "" for the core group */
  readonly group: string;
  readonly kind: string;
  readonly plural: string;
  readonly singular: string;
  readonly shortNames: readonly string[];
  readonly categories: readonly string[];
  readonly namespaced: boolean;
  /** below the cluster's prefix: "deployments", "services/specs", "minions" */
  readonly storagePrefix: string;
  /** its stable apiVersions, the preferred one first; if it has none, its last alpha or beta one */
  readonly apiVersions: readonly string[];
  /** false if it is only alpha or beta, or has been removed: list it only if it has objects */
  readonly stable: boolean;
}

const SHORT_NAMES: Readonly<Record<string, readonly string[]>> = {
  certificatesigningrequests: ["csr"],
  clustercidrs: ["cc"],
  configmaps: ["cm"],
  cronjobs: ["cj"],
  customresourcedefinitions: ["crd", "crds"],
  daemonsets: ["ds"],
  deployments: ["deploy"],
  endpoints: ["ep"],
  events: ["ev"],
  horizontalpodautoscalers: ["hpa"],
  ingresses: ["ing"],
  ipaddresses: ["ip"],
  limitranges: ["limits"],
  namespaces: ["ns"],
  networkpolicies: ["netpol"],
  nodes: ["no"],
  persistentvolumeclaims: ["pvc"],
  persistentvolumes: ["pv"],
  poddisruptionbudgets: ["pdb"],
  pods: ["po"],
  podsecuritypolicies: ["psp"],
  priorityclasses: ["pc"],
  replicasets: ["rs"],
  replicationcontrollers: ["rc"],
  resourcequotas: ["quota"],
  serviceaccounts: ["sa"],
  services: ["svc"],
  statefulsets: ["sts"],
  storageclasses: ["sc"],
  volumeattributesclasses: ["vac"],
};

/** The category "all" has these groups' resources, except ControllerRevisions, and these of the core group. */
const WORKLOAD_GROUPS = ["apps", "autoscaling", "batch"];
const CORE_WORKLOADS = ["Pod", "ReplicationController", "Service"];
const EXTENSION_GROUPS = ["admissionregistration.k8s.io", "apiextensions.k8s.io", "apiregistration.k8s.io"];

/** Any other resource is stored under its plural. */
const STORAGE_PREFIXES: Readonly<Record<string, string>> = {
  apiservices: "apiregistration.k8s.io/apiservices",
  customresourcedefinitions: "apiextensions.k8s.io/customresourcedefinitions",
  endpoints: "services/endpoints",
  ingresses: "ingress",
  nodes: "minions",
  podsecuritypolicies: "podsecuritypolicy",
  replicationcontrollers: "controllers",
  services: "services/specs",
};

function pluralOf(singular: string): string {
  if (singular.endsWith("ss")) return `${singular}es`;
  return singular.endsWith("s") ? singular : `${singular.replace(/y$/, "ie")}s`;
}

function categoriesOf({ group, kind }: KindVersion): string[] {
  if (EXTENSION_GROUPS.includes(group)) return ["api-extensions"];
  const isWorkload = WORKLOAD_GROUPS.includes(group) ? kind !== "ControllerRevision" : CORE_WORKLOADS.includes(kind);
  return isWorkload ? ["all"] : [];
}

/** @param versions of one kind in one group, the preferred one first */
function resourceOf(versions: readonly KindVersion[]): UpstreamResource {
  const preferred = versions[0]!;
  const { group, kind, namespaced, stable } = preferred;
  const singular = kind.toLowerCase();
  const plural = pluralOf(singular);
  return {
    group,
    kind,
    plural,
    singular,
    shortNames: SHORT_NAMES[plural] ?? [],
    categories: categoriesOf(preferred),
    namespaced,
    storagePrefix: STORAGE_PREFIXES[plural] ?? plural,
    apiVersions: versions.filter((one) => one.stable || one === preferred).map(({ apiVersion }) => apiVersion),
    stable,
  };
}

let resources: readonly UpstreamResource[] | undefined;

/**
 * By group and plural. Of resources that share a storage prefix, as the two groups of Events do, the one that is stored
 * comes first.
 */
export function upstreamResources(): readonly UpstreamResource[] {
  const order = ({ group, plural }: UpstreamResource): string => `${group} ${plural}`;
  return (resources ??= [...kindVersions().values()]
    .flatMap((versions) =>
      [...new Set(versions.map(({ group }) => group))].map((group) => versions.filter((one) => one.group === group)),
    )
    .map(resourceOf)
    // Every kind of "extensions" has moved to another group, with its keys. ComponentStatuses are computed on request.
    .filter(({ group, kind }) => group !== "extensions" && kind !== "ComponentStatus")
    .sort((a, b) => (order(a) < order(b) ? -1 : 1)));
}
