import { expect, it } from "vitest";
import type { KubeObject } from "../../schema/index.ts";
import { rejectionOf } from "./admission.ts";

const NODE = { cpu: "2", memory: "4Gi", pods: "3", "ephemeral-storage": "20Gi", "example.com/gpu": "1" };

const pod = (requests: object, source = "api", priority = 0): KubeObject => ({
  apiVersion: "v1",
  kind: "Pod",
  metadata: { annotations: { "kubernetes.io/config.source": source } },
  spec: { priority, containers: [{ resources: { requests } }] },
});

it("admits a pod that fits exactly, and names the first resource that a larger one lacks", () => {
  const others = [pod({ cpu: "1500m", memory: "3Gi" })];
  expect(rejectionOf(pod({ cpu: "500m", memory: "1Gi" }), others, NODE)).toBeUndefined();
  expect(rejectionOf(pod({ memory: "2Gi", cpu: "501m" }), others, NODE)).toEqual({
    reason: "OutOfcpu",
    message: "Node didn't have enough resource: cpu, requested: 501, used: 1500, capacity: 2000",
  });
  expect(rejectionOf(pod({ memory: "2Gi" }), others, NODE)?.message).toContain(
    "memory, requested: 2147483648, used: 3221225472, capacity: 4294967296",
  );
});

it("counts pods, and admits one without requests on an overcommitted node", () => {
  expect(rejectionOf(pod({}), [pod({ cpu: "3" })], NODE)).toBeUndefined();
  expect(rejectionOf(pod({}), [pod({}), pod({}), pod({})], NODE)?.reason).toBe("OutOfpods");
});

it("checks only the extended resources that the node has", () => {
  expect(rejectionOf(pod({ "example.com/gpu": "2" }), [], NODE)?.reason).toBe("OutOfexample.com/gpu");
  expect(rejectionOf(pod({ "example.com/license": "2" }), [], NODE)).toBeUndefined();
});

it.each([
  ["static", "file", 0],
  ["system-node-critical", "api", 2_000_001_000],
])("rejects a %s pod only if preemption would not free enough resources", (_, source, priority) => {
  const critical = pod({ cpu: "1" }, source, priority);
  expect(rejectionOf(critical, [pod({ cpu: "2" })], NODE)).toBeUndefined();
  expect(rejectionOf(critical, [pod({ cpu: "1200m" }, "file"), pod({ cpu: "500m" })], NODE)).toMatchObject({
    reason: "UnexpectedAdmissionError",
    cause: expect.stringContaining("[(res: cpu, q: 200), ]") as string,
  });
});
