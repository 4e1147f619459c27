import { expect, it } from "vitest";
import { KUBERNETES_VERSION } from "../../../base/platform/kubernetes-versions.ts";
import type { KubeObject } from "../../schema/index.ts";
import { decide } from "./decision.ts";

const asking = (cpu: string): object => ({ containers: [{ name: "c", resources: { requests: { cpu } } }] });
const pod = (spec: object): KubeObject => ({ apiVersion: "v1", kind: "Pod", metadata: { name: "p" }, spec });

it.each([
  ["fits", "100m", { node: "m1" }],
  ["does not fit", "1500m", { why: expect.stringContaining("1 Insufficient cpu") as unknown }],
])("the decision on a further pod that %s does not read the pods of an unchanged node again", (_, cpu, decision) => {
  let reads = 0;
  const counted = new Proxy(pod(asking("1")), { get: (...access) => (reads++, Reflect.get(...access) as unknown) });
  const status = { allocatable: { cpu: "2", pods: "110" } };
  const node = { apiVersion: "v1", kind: "Node", metadata: { name: "m1" }, status };
  const places = [{ node, pods: [counted] }];
  decide(pod(asking(cpu)), places, [], KUBERNETES_VERSION);
  reads = 0;
  expect(decide(pod(asking(cpu)), places, [], KUBERNETES_VERSION)).toMatchObject(decision);
  expect(reads).toBe(0);
});
