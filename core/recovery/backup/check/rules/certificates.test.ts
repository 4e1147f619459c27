import { afterAll, expect, it } from "vitest";
import { selfSigned } from "../../../../base/tls/self-signed.ts";
import { DAY_MS } from "../../../findings/thresholds.ts";
import type { Write } from "../../testing/backups.ts";
import { NOW, stored, TestChecks } from "../testing/checks.ts";

const checks = new TestChecks();
afterAll(() => checks.close());

const expiringIn = (days: number, lifetime = 365): string =>
  selfSigned([], lifetime / 365, new Date(NOW + (days - lifetime) * DAY_MS)).certificate;
const base64 = (text: string): string => Buffer.from(text).toString("base64");
const tlsSecret = (name: string, pem: string, fields = {}): Write =>
  stored(`secrets/shop/${name}`, "Secret", {
    data: { "tls.crt": base64(pem), "tls.key": base64("private") },
    ...fields,
  });
const caConfigMap = (namespace: string, pem: string): Write =>
  stored(`configmaps/${namespace}/kube-root-ca.crt`, "ConfigMap", { data: { "ca.crt": pem } });
const [expired, valid] = [expiringIn(-2), expiringIn(20)];

it("reports each expired or expiring certificate once, from every kind of object", async () => {
  const caBundle = (days: number) => ({ caBundle: base64(expiringIn(days)) });
  const { rules } = await checks.checkCluster([
    caConfigMap("a", expired),
    caConfigMap("b", expired),
    tlsSecret("web", expiringIn(1)),
    tlsSecret("fine", valid),
    stored(
      "mutatingwebhookconfigurations/inject",
      "MutatingWebhookConfiguration",
      { webhooks: [{ clientConfig: caBundle(2) }] },
      "admissionregistration.k8s.io/v1",
    ),
    stored(
      "apiregistration.k8s.io/apiservices/v1.metrics",
      "APIService",
      { spec: caBundle(3) },
      "apiregistration.k8s.io/v1",
    ),
    stored(
      "apiextensions.k8s.io/customresourcedefinitions/as.example.com",
      "CustomResourceDefinition",
      { spec: { conversion: { strategy: "Webhook", webhook: { clientConfig: caBundle(4) } } } },
      "apiextensions.k8s.io/v1",
    ),
  ]);
  expect(rules["certificates"]).toMatchObject({
    status: "warning",
    message: "1 certificate has expired, and 4 certificates expire within 7 days.",
    evidence: [
      "expired 2030-01-08: configmaps a/kube-root-ca.crt and 1 more (O=etcd)",
      "expires 2030-01-11: secrets shop/web (O=etcd)",
      "expires 2030-01-12: mutatingwebhookconfigurations.admissionregistration.k8s.io inject (O=etcd)",
      "expires 2030-01-13: apiservices.apiregistration.k8s.io v1.metrics (O=etcd)",
      "expires 2030-01-14: customresourcedefinitions.apiextensions.k8s.io as.example.com (O=etcd)",
    ],
  });
});

it("accepts an old CA beside a new one, and a short-lived certificate that was valid at the time", async () => {
  const metadata = { creationTimestamp: new Date(NOW - 1.5 * DAY_MS).toISOString() };
  const { rules } = await checks.checkCluster([
    caConfigMap("a", expired + valid),
    tlsSecret("daily", expiringIn(-1, 1), { metadata }),
    tlsSecret("garbage", "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----"),
  ]);
  expect(rules["certificates"]).toMatchObject({
    status: "passed",
    message: "2 certificates; the next expiry is on 2030-01-30.",
  });
});

it("says that it cannot look into encrypted Secrets", async () => {
  const { rules } = await checks.checkCluster([["/registry/secrets/shop/web", "k8s:enc:kms:v2:vault:envelope"]]);
  expect(rules["certificates"]?.status).toBe("not-checked");
});

it.each([
  ["error", expired],
  ["warning", valid],
  ["passed", expiringIn(40)],
  ["error", `kind: Config\nusers:\n- user:\n    client-certificate-data: ${base64(expired)}\n`],
  ["not-checked", "ETCD_NAME=a"],
])("gives %s for a file of --config, case %#", async (status, text) => {
  const { rules } = await checks.checkCluster([], { configPaths: [checks.file(text)] });
  expect(rules["config-certificates"]?.status).toBe(status);
});
