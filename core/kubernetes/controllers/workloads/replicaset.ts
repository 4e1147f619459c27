/**
 * The controller for ReplicaSets and ReplicationControllers: maintains the desired number of pods (kubernetes
 * pkg/controller/replicaset).
 */
import type { KubeObject } from "../../schema/index.ts";
import { conditionOf, isReady } from "../../server/objects/conditions.ts";
import { at, numberAt, sameJson } from "../../server/objects/kube-object.ts";
import { BURST, type Cluster } from "../cluster.ts";
import type { Labels } from "../object-cache.ts";
import { podsToDelete, isActive, podFrom } from "../pods.ts";
import { isAvailable, msUntilNext } from "./availability.ts";
import { positive } from "./counts.ts";
import { claim } from "./ownership.ts";

const KINDS = [
  { group: "apps", plural: "replicasets", name: "replicaset-controller" },
  { group: "", plural: "replicationcontrollers", name: "replication-controller" },
] as const;

/** @returns ms until the next sync */
export async function syncReplicaSets(cluster: Cluster): Promise<number> {
  let next = Infinity;
  for (const kind of KINDS)
    next = Math.min(next, await cluster.reconcileAll(kind.name, kind.plural, (set) => syncOne(cluster, kind, set)));
  return next;
}

async function syncOne(
  cluster: Cluster,
  { group, plural, name }: (typeof KINDS)[number],
  set: KubeObject,
): Promise<number> {
  const pods = (await claim(cluster, "pods", set, name)).filter(isActive);
  const wanted = numberAt(set, "spec.replicas", 1);
  cluster.compared(name, set, () => ({
    pods: [wanted, pods.length],
    "ready pods": [wanted, pods.filter(isReady).length],
  }));
  let refusal: string | undefined;
  for (let count = pods.length; count < Math.min(wanted, pods.length + BURST); count++) {
    const pod = await cluster.create("", "pods", podFrom(set), name, (message) => (refusal = message));
    if (pod === undefined) break;
    await cluster.report(set, "Normal", "SuccessfulCreate", `Created pod: ${pod.metadata.name!}`, name);
  }
  for (const pod of podsToDelete(pods, Math.min(pods.length - wanted, BURST))) {
    await cluster.remove("", "pods", pod, name);
    await cluster.report(set, "Normal", "SuccessfulDelete", `Deleted pod: ${pod.metadata.name!}`, name);
  }
  const now = cluster.clock.now();
  const labels = Object.entries((at(set, "spec.template.metadata.labels") ?? {}) as Labels);
  const failure = (): object =>
    conditionOf(set, "ReplicaFailure") ?? {
      type: "ReplicaFailure",
      status: "True",
      lastTransitionTime: cluster.now(),
      reason: "FailedCreate",
      message: refusal,
    };
  const status = {
    replicas: pods.length,
    ...positive({
      fullyLabeledReplicas: pods.filter(({ metadata }) =>
        labels.every(([key, value]) => metadata.labels?.[key] === value),
      ).length,
      readyReplicas: pods.filter(isReady).length,
      availableReplicas: pods.filter((pod) => isAvailable(set, pod, now)).length,
      observedGeneration: set.metadata.generation ?? 0,
    }),
    ...(refusal !== undefined && { conditions: [failure()] }),
  };
  const stored = cluster.newest(plural, set);
  if (!sameJson(at(stored, "status"), status))
    await cluster.change(group, plural, stored, "status", name, (current) => ({ ...current, status }));
  return msUntilNext(set, pods, now);
}
