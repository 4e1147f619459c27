import { describe, expect, it } from "vitest";
import type { KubeObject } from "../../schema/index.ts";
import type { JsonMap } from "../../server/objects/kube-object.ts";
import { planDaemons, podFor } from "./daemon-plan.ts";
import { templateHash } from "../pods.ts";

const hashOf = (set: KubeObject): string => templateHash((set["spec"] as { template: unknown }).template);
const NOW = Date.parse("2026-01-01T00:10:00Z");
const ready = (status: string): JsonMap[] => [{ type: "Ready", status, lastTransitionTime: "2026-01-01T00:00:00Z" }];
const node = (name: string, effect?: string): KubeObject => ({
  apiVersion: "v1",
  kind: "Node",
  metadata: { name },
  spec: { taints: effect === undefined ? [] : [{ key: "mine", effect }] },
  status: { conditions: ready("True") },
});
const NODES = ["a", "b", "c"].map((name) => node(name));

const setOf = (image: string, updateStrategy: JsonMap = {}): KubeObject => ({
  apiVersion: "apps/v1",
  kind: "DaemonSet",
  metadata: { name: "agent", namespace: "default", uid: "1" },
  spec: {
    updateStrategy,
    template: { metadata: { labels: { app: "agent" } }, spec: { containers: [{ name: "c", image }] } },
  },
});

function podOf(image: string, on: string, isReady = true): KubeObject {
  const made = podFor(setOf(image), hashOf(setOf(image)), on) as KubeObject;
  return {
    ...made,
    metadata: { ...made.metadata, name: `${image}@${on}` },
    status: { phase: "Running", conditions: ready(isReady ? "True" : "False") },
  };
}

function planned(set: KubeObject, pods: readonly KubeObject[], nodes = NODES): string[] {
  const { create, remove } = planDaemons(set, hashOf(set), nodes, pods, NOW);
  return [...create.map((name) => `+${name}`), ...remove.map(({ metadata }) => `-${metadata.name!}`)];
}

const OLD = ["a", "b", "c"].map((name) => podOf("old", name));

describe("a DaemonSet", () => {
  it("creates one pod on each node, and deletes a duplicate", () => {
    expect(planned(setOf("old"), [podOf("old", "a"), podOf("old", "a")])).toEqual(["+b", "+c", "-old@a"]);
  });

  it("keeps but does not create a pod under NoSchedule, and deletes it under NoExecute", () => {
    const nodes = [node("a", "NoSchedule"), node("b", "NoExecute"), node("c", "NoSchedule")];
    expect(planned(setOf("old"), OLD.slice(0, 2), nodes)).toEqual(["-old@b"]);
    expect(planDaemons(setOf("old"), hashOf(setOf("old")), nodes, OLD.slice(0, 1), NOW).status).toMatchObject({
      desiredNumberScheduled: 0,
      numberMisscheduled: 1,
    });
  });

  it("replaces at most maxUnavailable pods at a time", () => {
    expect(planned(setOf("new"), OLD)).toEqual(["-old@a"]);
    expect(planned(setOf("new", { rollingUpdate: { maxUnavailable: "50%" } }), OLD)).toEqual(["-old@a", "-old@b"]);
    expect(planned(setOf("new"), [podOf("new", "a", false), ...OLD.slice(1)])).toEqual([]);
    expect(planned(setOf("new", { type: "OnDelete" }), OLD)).toEqual([]);
  });

  it("replaces unavailable pods immediately", () => {
    expect(planned(setOf("old"), [podOf("new", "a", false), podOf("new", "b", false), OLD[2]!])).toEqual([
      "-new@a",
      "-new@b",
    ]);
  });

  it("with maxSurge, deletes the old pod only when the new one is available", () => {
    const set = setOf("new", { rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } });
    expect(planned(set, OLD)).toEqual(["+a"]);
    expect(planned(set, [...OLD, podOf("new", "a", false)])).toEqual([]);
    expect(planned(set, [...OLD, podOf("new", "a")])).toEqual(["-old@a"]);
  });
});
