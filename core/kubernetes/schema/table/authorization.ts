/** Authorization: access and rules reviews. Notation: define.ts. */
import { type Api, resourcesOf } from "./api.ts";
import { define } from "./define.ts";

const authorization = define(
  "authorization",
  `
message FieldSelectorAttributes
1 rawSelector string
2 requirements []meta.FieldSelectorRequirement

message LabelSelectorAttributes
1 rawSelector string
2 requirements []meta.LabelSelectorRequirement

message LocalSubjectAccessReview ; Checks whether a user or group can perform an action in a namespace.
1 metadata meta.ObjectMeta ! ; Standard object metadata.
2 spec authorization.SubjectAccessReviewSpec ! required ; The desired state.
3 status authorization.SubjectAccessReviewStatus ! ; The observed state, populated by the system.

message NonResourceAttributes
1 path string ; The path.
2 verb string

message NonResourceRule ; The actions allowed on non-resource URLs.
1 verbs []string ! required
2 nonResourceURLs []string

message ResourceAttributes ; The action and resource to check.
1 namespace string ; The namespace.
2 verb string
3 group string ; The API group.
4 version string ; The version.
5 resource string
6 subresource string
7 name string ; The name.
8 fieldSelector authorization.FieldSelectorAttributes *
9 labelSelector authorization.LabelSelectorAttributes *

message ResourceRule ; The actions allowed on resources.
1 verbs []string ! required
2 apiGroups []string
3 resources []string
4 resourceNames []string

message SelfSubjectAccessReview ; Checks whether the current user can perform an action.
1 metadata meta.ObjectMeta ! ; Standard object metadata.
2 spec authorization.SelfSubjectAccessReviewSpec ! required ; The desired state.
3 status authorization.SubjectAccessReviewStatus ! ; The observed state, populated by the system.

message SelfSubjectAccessReviewSpec
1 resourceAttributes authorization.ResourceAttributes *
2 nonResourceAttributes authorization.NonResourceAttributes *

message SelfSubjectRulesReview ; Lists the actions that the current user can perform in a namespace.
1 metadata meta.ObjectMeta ! ; Standard object metadata.
2 spec authorization.SelfSubjectRulesReviewSpec ! required ; The desired state.
3 status authorization.SubjectRulesReviewStatus ! ; The observed state, populated by the system.

message SelfSubjectRulesReviewSpec
1 namespace string ; The namespace to evaluate rules for.

message SubjectAccessReview ; Checks whether a user or group can perform an action.
1 metadata meta.ObjectMeta ! ; Standard object metadata.
2 spec authorization.SubjectAccessReviewSpec ! required ; The desired state.
3 status authorization.SubjectAccessReviewStatus ! ; The observed state, populated by the system.

message SubjectAccessReviewSpec
1 resourceAttributes authorization.ResourceAttributes *
2 nonResourceAttributes authorization.NonResourceAttributes *
3 user string ; The user to check.
4 groups []string ; The groups that the user belongs to.
5 extra map[[]string] ; Additional information about the user.
6 uid string ; Distinguishes users that have the same name.

message SubjectAccessReviewStatus
1 allowed bool ! required ; Whether the action is allowed.
2 reason string ; A machine-readable reason.
3 evaluationError string
4 denied bool

message SubjectRulesReviewStatus
1 resourceRules []authorization.ResourceRule ! required
2 nonResourceRules []authorization.NonResourceRule ! required
3 incomplete bool ! required ; Whether the list of rules is incomplete.
4 evaluationError string
`,
);

export const apis: readonly Api[] = [
  {
    group: "authorization.k8s.io",
    version: "v1",
    package: "authorization",
    at: 16,
    messages: authorization,
    resources: resourcesOf("authorization.k8s.io", "v1", {
      LocalSubjectAccessReview: { prefix: "", verbs: ["create"] },
      SelfSubjectAccessReview: { cluster: true, prefix: "", verbs: ["create"] },
      SelfSubjectRulesReview: { cluster: true, prefix: "", verbs: ["create"] },
      SubjectAccessReview: { cluster: true, prefix: "", verbs: ["create"] },
    }),
  },
];
