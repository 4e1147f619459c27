import { afterAll, expect, it } from "vitest";
import type { Write } from "../../testing/backups.ts";
import { stored, TestChecks } from "../testing/checks.ts";

const checks = new TestChecks();
afterAll(() => checks.close());

const clientConfig = { service: { namespace: "policy", name: "gate" } };
const rulesFor = (resource: string) => [{ apiGroups: ["*"], resources: [resource], operations: ["*"] }];
const except = (...values: string[]) => ({
  matchExpressions: [{ key: "kubernetes.io/metadata.name", operator: "NotIn", values }],
});

function configuration(fields: object, name = "gate"): Write {
  const webhooks = [
    { name: "gate.example.com", clientConfig, failurePolicy: "Fail", rules: rulesFor("pods"), ...fields },
  ];
  return stored(
    `validatingwebhookconfigurations/${name}`,
    "ValidatingWebhookConfiguration",
    { webhooks },
    "admissionregistration.k8s.io/v1",
  );
}

it.each([
  ["warning", {}],
  ["warning", { rules: rulesFor("*") }],
  ["warning", { rules: rulesFor("leases") }],
  ["warning", { namespaceSelector: except("kube-system") }],
  ["info", { namespaceSelector: except("kube-system", "policy") }],
  ["info", { namespaceSelector: { matchLabels: { injection: "enabled" } } }],
  ["info", { matchConditions: [{ name: "a", expression: "true" }] }],
  ["passed", { objectSelector: { matchLabels: { inject: "true" } } }],
  ["passed", { failurePolicy: "Ignore" }],
  ["passed", { clientConfig: { url: "https://gate.example.com" } }],
  ["passed", { rules: rulesFor("ingresses") }],
  ["passed", { rules: [null, 1], objectSelector: { matchExpressions: [null] } }],
])("gives %s for %j", async (status, fields) => {
  expect((await checks.checkCluster([configuration(fields)])).rules["webhooks"]?.status).toBe(status);
});

it("uses the namespace's stored labels, and quotes the name in the fix", async () => {
  const namespace = stored("namespaces/policy", "Namespace", { metadata: { labels: { checked: "yes" } } });
  const webhook = configuration({ namespaceSelector: { matchLabels: { checked: "yes" } } }, "a;b");
  const finding = (await checks.checkCluster([namespace, webhook])).rules["webhooks"];
  expect(finding?.evidence[0]).toContain("rejects pods, even in policy, until the service policy/gate runs");
  expect(finding?.fix).toMatch(/kubectl delete validatingwebhookconfiguration 'a;b'$/);
});

it("notes the conversion webhook of a resource that has objects", async () => {
  const spec = {
    versions: [{ name: "v1" }, { name: "v2" }],
    conversion: { strategy: "Webhook", webhook: { clientConfig } },
  };
  const definition = stored(
    "apiextensions.k8s.io/customresourcedefinitions/as.example.com",
    "CustomResourceDefinition",
    { spec },
    "apiextensions.k8s.io/v1",
  );
  expect((await checks.checkCluster([definition])).rules["webhooks"]?.status).toBe("passed");
  const { rules } = await checks.checkCluster([definition, stored("example.com/as/one", "A", {}, "example.com/v1")]);
  expect(rules["webhooks"]).toMatchObject({ status: "info", evidence: [expect.stringContaining("as.example.com")] });
});
