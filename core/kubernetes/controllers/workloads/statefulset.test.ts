import { describe, expect, it } from "vitest";
import type { KubeObject } from "../../schema/index.ts";
import { nextSteps } from "./statefulset.ts";

const set = (spec: object): KubeObject => ({
  apiVersion: "apps/v1",
  kind: "StatefulSet",
  metadata: { name: "db" },
  spec: { replicas: 3, template: { spec: {} }, updateStrategy: { type: "RollingUpdate" }, ...spec },
});
const newest = "db-newest";
const pod = (
  ordinal: number,
  is: { ready?: boolean; revision?: string; going?: boolean; phase?: string } = {},
): KubeObject => ({
  apiVersion: "v1",
  kind: "Pod",
  metadata: {
    name: `db-${ordinal}`,
    labels: { "controller-revision-hash": is.revision ?? newest },
    ...(is.going === true ? { deletionTimestamp: "2026-01-01T00:00:00Z" } : {}),
  },
  status: {
    phase: is.phase ?? "Running",
    conditions: [{ type: "Ready", status: is.ready === false ? "False" : "True" }],
  },
});
const steps = (spec: object, ...pods: KubeObject[]): string[] =>
  nextSteps(set(spec), newest, pods, 0).map((step) =>
    "create" in step ? `+${step.create}` : `-${step.remove.metadata.name!}`,
  );

describe("a StatefulSet", () => {
  it("creates pods in order, each after its predecessors are ready", () => {
    expect(steps({})).toEqual(["+db-0"]);
    expect(steps({}, pod(0, { ready: false }))).toEqual([]);
    expect(steps({}, pod(0))).toEqual(["+db-1"]);
    expect(steps({}, pod(0), pod(2))).toEqual(["+db-1"]);
    expect(steps({}, pod(0), pod(1, { going: true }), pod(2))).toEqual([]);
    expect(steps({}, pod(0), pod(1, { phase: "Failed" }), pod(2))).toEqual(["-db-1"]);
  });

  it("creates all pods at once with the Parallel policy, and honors the start ordinal", () => {
    expect(steps({ podManagementPolicy: "Parallel", ordinals: { start: 5 } })).toEqual(["+db-5", "+db-6", "+db-7"]);
    expect(steps({ podManagementPolicy: "Parallel", replicas: 1 }, pod(0), pod(1), pod(2))).toEqual(["-db-2", "-db-1"]);
  });

  it("deletes pods one at a time, highest ordinal first", () => {
    expect(steps({ replicas: 1 }, pod(0), pod(1), pod(10))).toEqual(["-db-10"]);
    expect(steps({ replicas: 1 }, pod(0), pod(1), pod(10, { going: true }))).toEqual([]);
  });

  it("updates pods from the highest ordinal down to the partition", () => {
    const old = { revision: "db-old" };
    expect(steps({}, pod(0, old), pod(1, old), pod(2, old))).toEqual(["-db-2"]);
    expect(steps({}, pod(0, old), pod(1, old), pod(2))).toEqual(["-db-1"]);
    expect(
      steps(
        { updateStrategy: { type: "RollingUpdate", rollingUpdate: { partition: 2 } } },
        pod(0, old),
        pod(1, old),
        pod(2),
      ),
    ).toEqual([]);
    expect(steps({ updateStrategy: { type: "OnDelete" } }, pod(0, old), pod(1, old), pod(2, old))).toEqual([]);
  });
});
