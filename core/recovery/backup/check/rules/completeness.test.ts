import { afterAll, expect, it } from "vitest";
import type { Write } from "../../testing/backups.ts";
import { put } from "../../testing/writes.ts";
import { TestChecks } from "../testing/checks.ts";

const checks = new TestChecks();
afterAll(() => checks.close());

const configMap: Write = ["/registry/configmaps/shop/a", { apiVersion: "v1", kind: "ConfigMap", metadata: {} }];

it("warns of Kubernetes data whose namespace kube-system is missing or deleted", async () => {
  for (const path of [checks.snapshot([configMap]), checks.cluster([["/registry/namespaces/kube-system", null]])]) {
    const { verdict, rules } = await checks.check(path);
    expect(rules["system-namespace"]?.status).toBe("warning");
    expect(verdict).toContain("but it lacks the namespace kube-system");
  }
});

it.each<[string, Write[]]>([
  ["a cluster that has it", [configMap, put("Namespace", "kube-system", {})]],
  [
    "an etcd that stores only leases",
    [["/registry/leases/kube-system/a", { apiVersion: "coordination.k8s.io/v1", kind: "Lease", metadata: {} }]],
  ],
  ["data without Kubernetes", [["a", "1"]]],
])("does not ask for kube-system in %s", async (_, writes) => {
  expect((await checks.check(checks.snapshot(writes))).rules["system-namespace"]).toBeUndefined();
});
