import { describe, expect, it } from "vitest";
import type { KubeObject } from "../../schema/index.ts";
import { share } from "./counts.ts";
import { nextScales, proportionalScales } from "./deployment-scales.ts";
import { podsToDelete } from "../pods.ts";

const set = (uid: string, replicas: number, available: number): KubeObject => ({
  apiVersion: "apps/v1",
  kind: "ReplicaSet",
  metadata: { uid, name: uid },
  spec: { replicas },
  status: { replicas: available, availableReplicas: available },
});
const deployment = (
  replicas: number,
  strategy: object = { type: "RollingUpdate", rollingUpdate: { maxSurge: "25%", maxUnavailable: "25%" } },
): KubeObject => ({
  apiVersion: "apps/v1",
  kind: "Deployment",
  metadata: { name: "d" },
  spec: { replicas, strategy },
});
const scales = (...[wanted, current, old]: Parameters<typeof nextScales>): Record<string, number> =>
  Object.fromEntries(nextScales(wanted, current, old));

describe("a rolling update", () => {
  it("starts by adding maxSurge new pods and removing maxUnavailable old ones", () => {
    expect(scales(deployment(4), set("new", 0, 0), [set("old", 4, 4)])).toEqual({ new: 1, old: 3 });
  });

  it("waits for new pods to become available", () => {
    expect(scales(deployment(4), set("new", 2, 0), [set("old", 3, 3)])).toEqual({});
    expect(scales(deployment(4), set("new", 2, 2), [set("old", 3, 3)])).toEqual({ old: 1 });
  });

  it("removes unavailable pods first", () => {
    expect(scales(deployment(4), set("new", 1, 0), [set("bad", 2, 0), set("old", 2, 2)])).toEqual({ bad: 1 });
  });

  it("finishes with only new pods, and follows a change of replicas", () => {
    expect(scales(deployment(4), set("new", 4, 4), [set("old", 1, 1)])).toEqual({ old: 0 });
    expect(scales(deployment(2), set("new", 4, 4), [])).toEqual({ new: 2 });
    expect(scales(deployment(6), set("new", 4, 4), [])).toEqual({ new: 6 });
  });
});

it("scales proportionally during a rollout, as in the Kubernetes docs", () => {
  const marked = (one: KubeObject, revision: string): KubeObject => ({
    ...one,
    metadata: {
      ...one.metadata,
      annotations: { "deployment.kubernetes.io/revision": revision, "deployment.kubernetes.io/max-replicas": "13" },
    },
  });
  const sets = [marked(set("old", 8, 8), "1"), marked(set("new", 5, 0), "2")];
  const resized = (replicas: number): object =>
    Object.fromEntries(
      proportionalScales(
        deployment(replicas, { type: "RollingUpdate", rollingUpdate: { maxSurge: 3, maxUnavailable: 2 } }),
        sets,
      ),
    );
  expect(resized(15)).toEqual({ old: 11, new: 7 });
  expect(resized(10)).toEqual({ old: 8, new: 5 });
  expect(resized(0)).toEqual({ old: 0, new: 0 });
});

it("rounds the percentages of maxSurge and maxUnavailable", () => {
  expect([share("25%", 3, true), share("25%", 3, false), share(2, 3, true)]).toEqual([1, 0, 2]);
});

it("deletes no pod when there are too few", () => {
  const pod = (name: string, nodeName: string): KubeObject => ({
    apiVersion: "v1",
    kind: "Pod",
    metadata: { name },
    spec: { nodeName },
    status: { phase: "Running" },
  });
  const pods = [pod("a", "m1"), pod("b", ""), pod("c", "m1")];
  expect(podsToDelete(pods, -2)).toEqual([]);
  expect(podsToDelete(pods, 1).map(({ metadata }) => metadata.name)).toEqual(["b"]);
});
