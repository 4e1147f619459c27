/**
 * The default RBAC roles and bindings, for the users and components that exist in a lab (kubernetes
 * plugin/pkg/auth/authorizer/rbac/bootstrappolicy).
 */
import { type ChangeName, hasChange } from "../../base/platform/kubernetes-changes/index.ts";
import type { JsonMap } from "../server/objects/kube-object.ts";

const words = (text: string): string[] => text.split(" ");
/** @param groups "core" stands for the core group, whose name is empty */
const rule = (verbs: string, groups: string, resources: string): JsonMap => ({
  apiGroups: words(groups).map((group) => (group === "core" ? "" : group)),
  resources: words(resources),
  verbs: words(verbs),
});
const paths = (verbs: string, urls: string): JsonMap => ({ nonResourceURLs: words(urls), verbs: words(verbs) });

const READ = "get list watch";
const WRITE = "create delete deletecollection patch update";
const CORE =
  "configmaps endpoints persistentvolumeclaims persistentvolumeclaims/status pods services services/status serviceaccounts";
const APPS =
  "controllerrevisions daemonsets daemonsets/status deployments deployments/scale deployments/status replicasets replicasets/scale replicasets/status statefulsets statefulsets/scale statefulsets/status";
const BATCH = "cronjobs cronjobs/status jobs jobs/status";
const SEEN: readonly JsonMap[] = [
  rule(READ, "core", CORE),
  rule(
    READ,
    "core",
    "bindings events limitranges namespaces/status pods/log pods/status resourcequotas resourcequotas/status",
  ),
  rule(READ, "core", "namespaces"),
  rule(READ, "discovery.k8s.io", "endpointslices"),
  rule(READ, "apps", APPS),
  rule(READ, "autoscaling", "horizontalpodautoscalers horizontalpodautoscalers/status"),
  rule(READ, "batch", BATCH),
  rule(READ, "policy", "poddisruptionbudgets poddisruptionbudgets/status"),
  rule(READ, "networking.k8s.io", "ingresses ingresses/status networkpolicies"),
];
const CHANGED: readonly JsonMap[] = [
  rule(READ, "core", "pods/attach pods/exec pods/portforward secrets"),
  rule("impersonate", "core", "serviceaccounts"),
  rule(WRITE, "core", "pods pods/attach pods/exec pods/portforward"),
  rule("create", "core", "pods/eviction"),
  rule(WRITE, "core", "configmaps events persistentvolumeclaims secrets serviceaccounts services"),
  rule("create", "core", "serviceaccounts/token"),
  rule(
    WRITE,
    "apps",
    "daemonsets deployments deployments/rollback deployments/scale replicasets replicasets/scale statefulsets statefulsets/scale",
  ),
  rule(WRITE, "autoscaling", "horizontalpodautoscalers"),
  rule(WRITE, "batch", "cronjobs jobs"),
  rule(WRITE, "policy", "poddisruptionbudgets"),
  rule(WRITE, "networking.k8s.io", "ingresses networkpolicies"),
  rule(`${WRITE} ${READ}`, "coordination.k8s.io", "leases"),
];
const EVENTS = rule("create patch update", "core events.k8s.io", "events");
const LEADER = (name: string): JsonMap[] => [
  rule("create list watch", "coordination.k8s.io", "leases"),
  { ...rule("get update", "coordination.k8s.io", "leases"), resourceNames: [name] },
];
const HEALTH = "/healthz /livez /readyz /version /version/";

/** Permissions that every node has. The node authorizer grants those that depend on the node's pods. */
export const NODE_RULES: readonly JsonMap[] = [
  rule("create", "authentication.k8s.io", "tokenreviews"),
  rule("create", "authorization.k8s.io", "localsubjectaccessreviews subjectaccessreviews"),
  rule(READ, "core", "services"),
  rule(`create ${READ}`, "core", "nodes"),
  rule("patch update", "core", "nodes nodes/status"),
  EVENTS,
  rule(READ, "core", "pods"),
  rule("create delete", "core", "pods"),
  rule("patch update", "core", "pods/status"),
  rule("create", "core", "pods/eviction"),
  rule("create delete get patch update", "coordination.k8s.io", "leases"),
  rule(`create ${READ}`, "certificates.k8s.io", "certificatesigningrequests"),
];

/** The rules for a controller of an owner resource: it reads the owner, and updates its status and finalizers. */
const tends = (groups: string, resource: string): JsonMap[] => [
  rule(`${READ} update`, groups, resource),
  rule("update", groups, `${resource}/finalizers ${resource}/status`),
];
const PODS = rule("create delete list patch watch", "core", "pods");
const ALL_OF = `create delete ${READ} patch update`;
const CSR = "certificatesigningrequests";

/** The permissions of each controller's service account in kube-system, in addition to writing events. */
const CONTROLLERS: Readonly<Record<string, readonly JsonMap[]>> = {
  "certificate-controller": [
    rule(`delete ${READ}`, "certificates.k8s.io", CSR),
    rule("update", "certificates.k8s.io", `${CSR}/approval ${CSR}/status`),
    rule("create", "authorization.k8s.io", "subjectaccessreviews"),
  ],
  "cronjob-controller": [...tends("batch", "cronjobs"), rule(ALL_OF, "batch", "jobs")],
  "daemon-set-controller": [...tends("apps", "daemonsets"), PODS, rule(ALL_OF, "apps", "controllerrevisions")],
  "deployment-controller": [...tends("apps", "deployments"), rule(ALL_OF, "apps", "replicasets")],
  "disruption-controller": [
    rule(READ, "policy", "poddisruptionbudgets"),
    rule("update", "policy", "poddisruptionbudgets/status"),
  ],
  "endpoint-controller": [
    rule(READ, "core", "pods services"),
    rule(`create delete ${READ} update`, "core", "endpoints"),
  ],
  "endpointslice-controller": [
    rule(READ, "core", "nodes pods services"),
    rule(`create delete ${READ} update`, "discovery.k8s.io", "endpointslices"),
  ],
  "generic-garbage-collector": [rule(`delete ${READ} patch update`, "*", "*")],
  "horizontal-pod-autoscaler": [
    rule(READ, "autoscaling", "horizontalpodautoscalers"),
    rule("update", "autoscaling", "horizontalpodautoscalers/status"),
    rule("get update", "*", "*/scale"),
  ],
  "job-controller": [...tends("batch", "jobs"), PODS],
  "namespace-controller": [
    rule("update", "core", "namespaces/finalize namespaces/status"),
    rule(`delete deletecollection ${READ}`, "*", "*"),
  ],
  "node-controller": [
    rule(`delete ${READ} patch update`, "core", "nodes"),
    rule("patch update", "core", "nodes/status pods/status"),
    rule(`delete ${READ}`, "core", "pods"),
  ],
  "persistent-volume-binder": [
    rule(`create delete ${READ} update`, "core", "persistentvolumes"),
    rule(`${READ} update`, "core", "persistentvolumeclaims"),
    rule("update", "core", "persistentvolumeclaims/status persistentvolumes/status"),
  ],
  "pod-garbage-collector": [rule("delete list watch", "core", "pods"), rule(READ, "core", "nodes")],
  "replicaset-controller": [...tends("apps", "replicasets"), PODS],
  "replication-controller": [...tends("core", "replicationcontrollers"), PODS],
  "resourcequota-controller": [rule("list watch", "*", "*"), rule("update", "core", "resourcequotas/status")],
  "root-ca-cert-publisher": [rule("create update", "core", "configmaps")],
  "service-account-controller": [rule("create", "core", "serviceaccounts")],
  "statefulset-controller": [
    ...tends("apps", "statefulsets"),
    PODS,
    rule(ALL_OF, "apps", "controllerrevisions"),
    rule(`create ${READ} update`, "core", "persistentvolumeclaims"),
  ],
  "ttl-after-finished-controller": [rule(`delete ${READ}`, "batch", "jobs")],
};

const ofControllers = <T>(make: (name: string, rules: readonly JsonMap[]) => T): Record<string, T> =>
  Object.fromEntries(
    Object.entries(CONTROLLERS).map(([name, rules]) => [`system:controller:${name}`, make(name, rules)]),
  );

/** The rules that all releases have, by cluster role. */
const CLUSTER_ROLES: Readonly<Record<string, readonly JsonMap[]>> = {
  "cluster-admin": [rule("*", "*", "*"), paths("*", "*")],
  admin: [
    ...SEEN,
    ...CHANGED,
    rule("create", "authorization.k8s.io", "localsubjectaccessreviews"),
    rule(`${WRITE} ${READ}`, "rbac.authorization.k8s.io", "rolebindings roles"),
  ],
  edit: [...SEEN, ...CHANGED],
  view: SEEN,
  "system:basic-user": [
    rule("create", "authorization.k8s.io", "selfsubjectaccessreviews selfsubjectrulesreviews"),
    rule("create", "authentication.k8s.io", "selfsubjectreviews"),
  ],
  "system:discovery": [
    paths("get", "/api /api/* /apis /apis/* /healthz /livez /openapi /openapi/* /readyz /version /version/"),
  ],
  "system:public-info-viewer": [paths("get", HEALTH)],
  "system:monitoring": [paths("get", "/healthz /healthz/* /livez /livez/* /metrics /metrics/slis /readyz /readyz/*")],
  "system:auth-delegator": [
    rule("create", "authentication.k8s.io", "tokenreviews"),
    rule("create", "authorization.k8s.io", "subjectaccessreviews"),
  ],
  "system:service-account-issuer-discovery": [
    paths(
      "get",
      "/.well-known/openid-configuration /.well-known/openid-configuration/ /openid/v1/jwks /openid/v1/jwks/",
    ),
  ],
  "system:node": NODE_RULES,
  "system:node-bootstrapper": [rule(`create ${READ}`, "certificates.k8s.io", CSR)],
  [`system:certificates.k8s.io:${CSR}:nodeclient`]: [rule("create", "certificates.k8s.io", `${CSR}/nodeclient`)],
  [`system:certificates.k8s.io:${CSR}:selfnodeclient`]: [
    rule("create", "certificates.k8s.io", `${CSR}/selfnodeclient`),
  ],
  "system:volume-scheduler": [
    rule(`${READ} patch update`, "core", "persistentvolumeclaims persistentvolumes"),
    rule(READ, "storage.k8s.io", "storageclasses"),
  ],
  ...ofControllers((_, rules) => [...rules, EVENTS]),
  "system:node-proxier": [
    rule("list watch", "core", "endpoints services"),
    rule(READ, "core", "nodes"),
    EVENTS,
    rule("list watch", "discovery.k8s.io", "endpointslices"),
  ],
  "system:kubelet-api-admin": [
    rule("get list watch", "core", "nodes"),
    rule("proxy", "core", "nodes"),
    rule("*", "core", "nodes/log nodes/metrics nodes/proxy nodes/stats"),
  ],
  "system:kube-controller-manager": [
    EVENTS,
    ...LEADER("kube-controller-manager"),
    rule("create get", "core", "secrets serviceaccounts"),
    rule("update", "core", "secrets serviceaccounts"),
    rule("create", "authentication.k8s.io", "tokenreviews"),
    rule("create", "authorization.k8s.io", "subjectaccessreviews"),
    rule("list watch", "*", "*"),
    rule("create", "core", "serviceaccounts/token"),
  ],
  "system:kube-scheduler": [
    EVENTS,
    ...LEADER("kube-scheduler"),
    rule(READ, "core", "nodes"),
    rule(`delete ${READ}`, "core", "pods"),
    rule("create", "core", "bindings pods/binding"),
    rule("patch update", "core", "pods/status"),
    rule(READ, "core", "replicationcontrollers services"),
    rule(READ, "apps", "replicasets statefulsets"),
    rule(READ, "policy", "poddisruptionbudgets"),
    rule(READ, "core", "persistentvolumeclaims persistentvolumes"),
    rule(READ, "core", "namespaces"),
    rule(READ, "storage.k8s.io", "csidrivers csinodes csistoragecapacities volumeattachments"),
    rule("create", "authentication.k8s.io", "tokenreviews"),
    rule("create", "authorization.k8s.io", "subjectaccessreviews"),
  ],
};

/** The rules that later releases added. */
const ADDED_RULES: readonly (readonly [change: ChangeName, roles: string, rule: JsonMap])[] = [
  ["fineGrainedKubeletRole", "system:kubelet-api-admin", rule("*", "core", "nodes/configz nodes/healthz nodes/pods")],
  ["zPages", "system:monitoring", paths("get", "/flagz /statusz")],
  ["monitoringNodeMetrics", "system:monitoring", rule("get", "core", "nodes/metrics")],
  ["eventsGroupInRoles", "admin edit view", rule(READ, "events.k8s.io", "events")],
  ["eventsGroupInRoles", "admin edit", rule(WRITE, "events.k8s.io", "events")],
];

export function clusterRolesOf(release: string): (readonly [name: string, rules: readonly JsonMap[]])[] {
  return Object.entries(CLUSTER_ROLES).map(([name, rules]) => {
    const added = ADDED_RULES.filter(([change, roles]) => words(roles).includes(name) && hasChange(release, change));
    return [name, [...rules, ...added.map(([, , one]) => one)]];
  });
}

const group = (name: string): JsonMap => ({ apiGroup: "rbac.authorization.k8s.io", kind: "Group", name });
const user = (name: string): JsonMap => ({ apiGroup: "rbac.authorization.k8s.io", kind: "User", name });
const account = (name: string): JsonMap => ({ kind: "ServiceAccount", name, namespace: "kube-system" });

/** Namespaced roles, each with a RoleBinding of the same name. */
export const ROLES = [
  ["kube-system", "bootstrap-signer", rule(READ, "core", "secrets")] as const,
  [
    "kube-public",
    "bootstrap-signer",
    { ...rule("update", "core", "configmaps"), resourceNames: ["cluster-info"] },
  ] as const,
  ["kube-system", "token-cleaner", rule(`delete ${READ}`, "core", "secrets")] as const,
].map(([namespace, name, one]) => ({
  namespace,
  name: `system:controller:${name}`,
  rules: [one],
  subject: account(name),
}));

/** Bindings of cluster roles of the same name. */
export const CLUSTER_BINDINGS: Readonly<Record<string, readonly JsonMap[]>> = {
  "cluster-admin": [group("system:masters")],
  "system:basic-user": [group("system:authenticated")],
  "system:discovery": [group("system:authenticated")],
  "system:public-info-viewer": [group("system:authenticated"), group("system:unauthenticated")],
  "system:monitoring": [group("system:monitoring")],
  "system:service-account-issuer-discovery": [group("system:serviceaccounts")],
  "system:node-proxier": [user("system:kube-proxy")],
  "system:kube-controller-manager": [user("system:kube-controller-manager")],
  "system:kube-scheduler": [user("system:kube-scheduler")],
  "system:volume-scheduler": [user("system:kube-scheduler")],
  ...ofControllers((name) => [account(name)]),
};
