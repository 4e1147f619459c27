/** ReplicaSets, and the ReplicationControllers that were before them: as many pods as they ask for (kubernetes pkg/controller/replicaset). */
import { at, numberAt, sameJson } from "../server/kube-object.ts";
import type { Cluster } from "./cluster.ts";
import { isReady } from "../server/conditions.ts";
import { dispensable, isActive, podFrom } from "./pods.ts";

const KINDS = [
  { group: "apps", plural: "replicasets", name: "replicaset-controller" },
  { group: "", plural: "replicationcontrollers", name: "replication-controller" },
] as const;

export async function syncReplicaSets(cluster: Cluster): Promise<void> {
  for (const kind of KINDS) await syncKind(cluster, kind);
}

async function syncKind(cluster: Cluster, { group, plural, name }: (typeof KINDS)[number]): Promise<void> {
  for (const set of cluster.all(plural)) {
    if (set.metadata.deletionTimestamp !== undefined) continue;
    const pods = cluster.ownedBy("pods", set).filter(isActive);
    const wanted = numberAt(set, "spec.replicas", 1);
    for (let count = pods.length; count < wanted; count++) {
      const pod = await cluster.create("", "pods", podFrom(set), name);
      if (pod === undefined) break;
      await cluster.tell(set, "Normal", "SuccessfulCreate", `Created pod: ${pod.metadata.name!}`, name);
    }
    for (const pod of dispensable(pods, pods.length - wanted)) {
      await cluster.remove("", "pods", pod, name);
      await cluster.tell(set, "Normal", "SuccessfulDelete", `Deleted pod: ${pod.metadata.name!}`, name);
    }
    const ready = pods.filter(isReady).length;
    const status = {
      replicas: pods.length,
      ...(pods.length === 0 ? {} : { fullyLabeledReplicas: pods.length }),
      ...(ready === 0 ? {} : { readyReplicas: ready, availableReplicas: ready }),
      ...(set.metadata.generation === undefined ? {} : { observedGeneration: set.metadata.generation }),
    };
    if (!sameJson(at(set, "status"), status)) await cluster.change(group, plural, set, "status", name, (current) => ({ ...current, status }));
  }
}
