/** APIServices, which register aggregated API servers. Notation: define.ts. */
import { type Api, resourcesOf } from "./api.ts";
import { define } from "./define.ts";

const registration = define(
  "apiregistration",
  `
message APIService ; Registers the server for an API group version.
1 metadata meta.ObjectMeta ! ; Standard object metadata.
2 spec apiregistration.APIServiceSpec ! ; The desired state.
3 status apiregistration.APIServiceStatus ! ; The observed state, populated by the system.

message APIServiceCondition
1 type string ! required
2 status string ! required
3 lastTransitionTime Time !
4 reason string
5 message string

message APIServiceSpec
1 service apiregistration.ServiceReference * ; The service to call; if unset, the API server handles the group itself.
2 group string
3 version string
4 insecureSkipTLSVerify bool
5 caBundle bytes
7 groupPriorityMinimum int32 ! required
8 versionPriority int32 ! required

message APIServiceStatus
1 conditions []apiregistration.APIServiceCondition map=type patch=merge:type

message ServiceReference
1 namespace string
2 name string
3 port int32 *
`,
);

export const apis: readonly Api[] = [
  {
    group: "apiregistration.k8s.io",
    version: "v1",
    package: "apiregistration",
    at: 20,
    messages: registration,
    resources: resourcesOf("apiregistration.k8s.io", "v1", {
      APIService: {
        cluster: true,
        status: true,
        categories: ["api-extensions"],
        prefix: "apiregistration.k8s.io/apiservices",
      },
    }),
  },
];
