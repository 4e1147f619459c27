/**
 * The PodDisruptionBudget controller: computes how many pods can currently be evicted (kubernetes
 * pkg/controller/disruption).
 */
import type { KubeObject } from "../schema/index.ts";
import { isReady, withStatusCondition } from "../server/objects/conditions.ts";
import { covers, withBudgetStatus } from "../server/registry/eviction.ts";
import { at, type JsonMap, numberAt, sameJson } from "../server/objects/kube-object.ts";
import type { Cluster, CachedResource } from "./cluster.ts";
import type { Labels } from "./object-cache.ts";
import { controllerOf } from "./pods.ts";
import { share } from "./workloads/counts.ts";

const NAME = "disruption-controller";
/** An evicted pod that still exists after this time no longer counts as disrupted. */
const DELETION_MS = 120_000;
const SCALED: Readonly<Record<string, CachedResource>> = {
  Deployment: "deployments",
  ReplicaSet: "replicasets",
  ReplicationController: "replicationcontrollers",
  StatefulSet: "statefulsets",
};

/** The owner that sets the pod's replica count: the Deployment if the ReplicaSet has one. */
function scaledOwner(cluster: Cluster, object: KubeObject): KubeObject | undefined {
  const { kind = "", name = "" } = controllerOf(object) ?? {};
  const plural = SCALED[kind];
  const owner = plural === undefined ? undefined : cluster.get(plural, object.metadata.namespace ?? "", name);
  return owner !== undefined && kind === "ReplicaSet" ? (scaledOwner(cluster, owner) ?? owner) : owner;
}

/** @returns the expected and the desired healthy pod counts, or the reason why they cannot be computed */
function demandOf(
  cluster: Cluster,
  budget: KubeObject,
  pods: readonly KubeObject[],
): { readonly expected: number; readonly desired: number } | string {
  const [least, missing] = [at(budget, "spec.minAvailable"), at(budget, "spec.maxUnavailable")];
  if (least === undefined && missing === undefined) return { expected: 0, desired: 0 };
  if (typeof least === "number") return { expected: pods.length, desired: least };
  const managed = pods.filter((pod) => controllerOf(pod) !== undefined);
  const unscaled = managed.find((pod) => scaledOwner(cluster, pod) === undefined);
  if (unscaled !== undefined) return `found no controllers for pod ${JSON.stringify(unscaled.metadata.name)}`;
  const expected = [...new Set(managed.map((pod) => scaledOwner(cluster, pod)))].reduce(
    (sum, owner) => sum + numberAt(owner, "spec.replicas", 0),
    0,
  );
  return {
    expected,
    desired:
      missing === undefined ? share(least, expected, true) : Math.max(0, expected - share(missing, expected, true)),
  };
}

function observed(cluster: Cluster, budget: KubeObject): KubeObject {
  const labels = (at(budget, "spec.selector.matchLabels") ?? {}) as Labels;
  const pods = cluster.labelled("pods", budget.metadata.namespace!, labels).filter((pod) => covers(budget, pod));
  const before = (budget["status"] ?? {}) as JsonMap;
  const demand = demandOf(cluster, budget, pods);
  if (typeof demand === "string") {
    const failed = { type: "DisruptionAllowed", status: "False", reason: "SyncFailed", message: demand };
    return withStatusCondition({ ...budget, status: { ...before, disruptionsAllowed: 0 } }, failed, cluster.now());
  }
  const staying = pods.filter(({ metadata }) => metadata.deletionTimestamp === undefined);
  const granted = Object.entries((before["disruptedPods"] ?? {}) as Record<string, string>).filter(
    ([name, since]) =>
      staying.some(({ metadata }) => metadata.name === name) && cluster.clock.now() - Date.parse(since) < DELETION_MS,
  );
  const healthy = staying.filter((pod) => isReady(pod) && !granted.some(([name]) => name === pod.metadata.name)).length;
  const status = {
    observedGeneration: budget.metadata.generation,
    ...(granted.length > 0 && { disruptedPods: Object.fromEntries(granted) }),
    disruptionsAllowed: demand.expected > 0 ? Math.max(0, healthy - demand.desired) : 0,
    currentHealthy: healthy,
    desiredHealthy: demand.desired,
    expectedPods: demand.expected,
    conditions: before["conditions"],
  };
  return withBudgetStatus(budget, status, cluster.now());
}

export async function syncBudgets(cluster: Cluster): Promise<void> {
  for (const budget of cluster.all("poddisruptionbudgets")) {
    const next = observed(cluster, budget);
    if (sameJson(next["status"], budget["status"])) continue;
    // this count omits evictions that were granted in the meantime, so writing it would allow them twice
    const unlessChanged = (found: KubeObject): KubeObject =>
      found.metadata.resourceVersion === budget.metadata.resourceVersion ? next : found;
    await cluster.change("policy", "poddisruptionbudgets", budget, "status", NAME, unlessChanged);
  }
}
