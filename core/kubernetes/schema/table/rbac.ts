/** Roles and role bindings. Notation: define.ts. */
import { type Api, resourcesOf } from "./api.ts";
import { define } from "./define.ts";

const rbac = define(
  "rbac",
  `
message AggregationRule
1 clusterRoleSelectors []meta.LabelSelector

message ClusterRole ; A set of permissions for all namespaces or for cluster-scoped resources.
1 metadata meta.ObjectMeta ! ; Standard object metadata.
2 rules []rbac.PolicyRule ! ; The rules.
3 aggregationRule rbac.AggregationRule *

message ClusterRoleBinding ; Grants a cluster role to subjects in the whole cluster.
1 metadata meta.ObjectMeta ! ; Standard object metadata.
2 subjects []rbac.Subject ; The subjects that the role is granted to.
3 roleRef rbac.RoleRef ! required ; The role to grant. It is immutable.

message PolicyRule ; Verbs that are allowed on resources.
1 verbs []string ! required ; get, list, watch, create, update, patch, delete or *.
2 apiGroups []string ; Groups of the resources; "" is core.
3 resources []string ; The resources that the rule applies to.
4 resourceNames []string ; Only these names.
5 nonResourceURLs []string

message Role ; A set of permissions in one namespace.
1 metadata meta.ObjectMeta ! ; Standard object metadata.
2 rules []rbac.PolicyRule ! ; The rules.

message RoleBinding ; Grants a role to subjects in one namespace.
1 metadata meta.ObjectMeta ! ; Standard object metadata.
2 subjects []rbac.Subject ; The subjects that the role is granted to.
3 roleRef rbac.RoleRef ! required ; The role to grant. It is immutable.

message RoleRef atomic ; A reference to the role to grant.
1 apiGroup string ! ; The group of the kind.
2 kind string ! required ; The kind.
3 name string ! required ; The name.

message Subject atomic ; A user, group or service account that a role is granted to.
1 kind string ! required ; The kind.
2 apiGroup string ; The group of the kind.
3 name string ! required ; The name.
4 namespace string ; The namespace.
`,
);

export const apis: readonly Api[] = [
  {
    group: "rbac.authorization.k8s.io",
    version: "v1",
    package: "rbac",
    at: 9,
    messages: rbac,
    resources: resourcesOf("rbac.authorization.k8s.io", "v1", {
      ClusterRoleBinding: { cluster: true },
      ClusterRole: { cluster: true },
      RoleBinding: {},
      Role: {},
    }),
  },
];
