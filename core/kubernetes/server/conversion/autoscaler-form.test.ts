import { expect, it } from "vitest";
import type { KubeObject } from "../../schema/index.ts";
import { AUTOSCALER_FORM } from "./autoscaler-form.ts";

const cpu = { type: "Resource", resource: { name: "cpu", target: { type: "Utilization", averageUtilization: 60 } } };
const stored: KubeObject = {
  apiVersion: "autoscaling/v2",
  kind: "HorizontalPodAutoscaler",
  metadata: { name: "web", annotations: { note: "x" } },
  spec: {
    maxReplicas: 5,
    metrics: [
      cpu,
      { type: "Pods", pods: { metric: { name: "rps" }, target: { type: "AverageValue", averageValue: "10" } } },
      {
        type: "Object",
        object: {
          describedObject: { kind: "Ingress", name: "i" },
          metric: { name: "hits" },
          target: { type: "Value", value: "100" },
        },
      },
    ],
    behavior: { scaleDown: { selectPolicy: "Min" } },
  },
  status: {
    currentReplicas: 2,
    desiredReplicas: 2,
    currentMetrics: [
      { type: "Resource", resource: { name: "cpu", current: { averageUtilization: 7, averageValue: "70m" } } },
    ],
    conditions: [{ type: "AbleToScale", status: "True" }],
  },
};

it("autoscaling/v1 has the CPU target as a field, and round-trips v2 without loss", () => {
  const first = AUTOSCALER_FORM.fromStored(stored);
  expect(first).toMatchObject({
    apiVersion: "autoscaling/v1",
    spec: { maxReplicas: 5, targetCPUUtilizationPercentage: 60 },
    status: { currentCPUUtilizationPercentage: 7 },
  });
  expect(first["spec"]).not.toHaveProperty("metrics");
  expect(JSON.parse(first.metadata.annotations!["autoscaling.alpha.kubernetes.io/metrics"]!)).toEqual([
    { type: "Pods", pods: { metricName: "rps", targetAverageValue: "10" } },
    { type: "Object", object: { target: { kind: "Ingress", name: "i" }, metricName: "hits", targetValue: "100" } },
  ]);
  expect(AUTOSCALER_FORM.toStored(first)).toEqual(stored);
});
