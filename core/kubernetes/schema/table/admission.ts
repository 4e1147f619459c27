/** Admission webhook configurations. Notation: define.ts. */
import { type Api, resourcesOf } from "./api.ts";
import { define } from "./define.ts";

const webhook = (name: string, last: string): string => `
message ${name}WebhookConfiguration ; Webhooks that may ${name === "Mutating" ? "change or " : ""}reject write requests.
1 metadata meta.ObjectMeta ! ; Standard object metadata.
2 webhooks []admissionregistration.${name}Webhook map=name patch=merge:name

message ${name}Webhook
1 name string ! required
2 clientConfig admissionregistration.WebhookClientConfig ! required ; How it is reached.
3 rules []admissionregistration.RuleWithOperations ; The operations and resources that the webhook is called for.
4 failurePolicy string * ; How a failed call is handled: Fail or Ignore.
5 namespaceSelector meta.LabelSelector *
6 sideEffects string * ! required
7 timeoutSeconds int32 *
8 admissionReviewVersions []string ! required
9 matchPolicy string *
${last}
`;

const admission = define(
  "admissionregistration",
  `${webhook("Mutating", "10 reinvocationPolicy string *\n11 objectSelector meta.LabelSelector *\n12 matchConditions []admissionregistration.MatchCondition map=name patch=merge:name")}
${webhook("Validating", "10 objectSelector meta.LabelSelector *\n11 matchConditions []admissionregistration.MatchCondition map=name patch=merge:name")}
message MatchCondition
1 name string ! required
2 expression string ! required ; A CEL expression.

message Rule
1 apiGroups []string
2 apiVersions []string
3 resources []string
4 scope string *

message RuleWithOperations
1 operations []string
2 - admissionregistration.Rule inline

message ServiceReference
1 namespace string ! required
2 name string ! required
3 path string *
4 port int32 *

message WebhookClientConfig
1 service admissionregistration.ServiceReference *
2 caBundle bytes
3 url string *
`,
);

const names = { cluster: true, categories: ["api-extensions"] } as const;

export const apis: readonly Api[] = [
  {
    group: "admissionregistration.k8s.io",
    version: "v1",
    package: "admissionregistration",
    at: 18,
    messages: admission,
    resources: resourcesOf("admissionregistration.k8s.io", "v1", {
      MutatingWebhookConfiguration: names,
      ValidatingWebhookConfiguration: names,
    }),
  },
];
