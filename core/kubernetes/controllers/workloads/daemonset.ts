/** DaemonSets: one pod on each node (kubernetes pkg/controller/daemon). */
import type { KubeObject } from "../../schema/index.ts";
import { numberAt, sameJson } from "../../server/objects/kube-object.ts";
import type { Cluster } from "../cluster.ts";
import { msUntilNext } from "./availability.ts";
import { HASH, planDaemons, podFor } from "./daemon-plan.ts";
import { claim } from "./ownership.ts";
import { keepRevisions, referencedRevisions } from "./revisions.ts";

const NAME = "daemonset-controller";

/** @returns ms until the next sync */
export function syncDaemonSets(cluster: Cluster): Promise<number> {
  return cluster.reconcileAll(NAME, "daemonsets", (set) => syncOne(cluster, set));
}

async function syncOne(cluster: Cluster, set: KubeObject): Promise<number> {
  const pods = await claim(cluster, "pods", set, NAME);
  const inUse = referencedRevisions(set, pods, (label) => `${set.metadata.name!}-${label}`);
  const { hash } = await keepRevisions(cluster, set, HASH, inUse, NAME);
  const now = cluster.clock.now();
  const { create, remove, status } = planDaemons(set, hash, cluster.all("nodes"), pods, now);
  cluster.compared(NAME, set, () => {
    const count = (field: string): number => numberAt(status, field, 0);
    return {
      "nodes with a pod": [count("desiredNumberScheduled"), count("currentNumberScheduled")],
      "ready pods": [count("desiredNumberScheduled"), count("numberReady")],
    };
  });
  for (const node of create) {
    const pod = await cluster.create("", "pods", podFor(set, hash, node), NAME);
    if (pod !== undefined)
      await cluster.report(set, "Normal", "SuccessfulCreate", `Created pod: ${pod.metadata.name!}`, NAME);
  }
  for (const pod of remove) {
    await cluster.remove("", "pods", pod, NAME);
    await cluster.report(set, "Normal", "SuccessfulDelete", `Deleted pod: ${pod.metadata.name!}`, NAME);
  }
  if (!sameJson(set["status"], status))
    await cluster.change("apps", "daemonsets", set, "status", NAME, (found) => ({ ...found, status }));
  return msUntilNext(set, pods, now);
}
