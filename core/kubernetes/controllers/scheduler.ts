/** The scheduler: a node for each pod that has none. It knows node selectors, taints and cordons, and takes the emptiest node that suits. */
import type { KubeObject } from "../schema/index.ts";
import { at, isMap, listAt, textAt } from "../server/kube-object.ts";
import type { Cluster } from "./cluster.ts";
import { bound } from "../server/binding.ts";
import { matchesLabels, selectorOf } from "../server/selectors.ts";
import { isReady, withStatusCondition } from "../server/conditions.ts";
import { isActive } from "./pods.ts";
import { claimsOf } from "./volumes.ts";
import { taintsOf, tolerationOf } from "./taints.ts";

const NAME = "default-scheduler";

/** Whether the pod may run there. @param anyState also where the node is not ready or cordoned, by toleration */
export function suits(pod: KubeObject, node: KubeObject, anyState = false): boolean {
  if (!anyState && (at(node, "spec.unschedulable") === true || !isReady(node))) return false;
  const selector = at(pod, "spec.nodeSelector");
  const labels = node.metadata.labels ?? {};
  if (isMap(selector) && !Object.entries(selector).every(([key, value]) => labels[key] === value)) return false;
  return taintsOf(node).every((taint) => taint["effect"] === "PreferNoSchedule" || tolerationOf(pod, taint) !== undefined);
}

/** What a pod's claims mean for where it may run. */
function volumesOf(cluster: Cluster, pod: KubeObject): { readonly problem: string; reach(node: KubeObject): boolean } {
  const claims = claimsOf(pod).map((name) => ({ name, claim: cluster.get("persistentvolumeclaims", pod.metadata.namespace ?? "", name) }));
  const missing = claims.find(({ claim }) => claim === undefined);
  const unbound = claims.some(({ claim }) => textAt(claim, "status.phase") !== "Bound");
  const volumes = claims.map(({ claim }) => cluster.get("persistentvolumes", "", textAt(claim, "spec.volumeName")));
  return {
    problem: missing !== undefined ? `persistentvolumeclaim "${missing.name}" not found` : unbound ? "pod has unbound immediate PersistentVolumeClaims" : "",
    reach: ({ metadata }) => volumes.every((volume) => selectsNode(at(volume, "spec.nodeAffinity.required"), metadata.labels)),
  };
}

/** A NodeSelector: one of its terms holds with all of its expressions. */
function selectsNode(selector: unknown, labels: Readonly<Record<string, string>> | undefined): boolean {
  const terms = listAt(selector, "nodeSelectorTerms");
  return terms.length === 0 || terms.some((term) => isMap(term) && matchesLabels(selectorOf({ matchExpressions: term["matchExpressions"] }) ?? [], labels));
}

export async function schedule(cluster: Cluster): Promise<void> {
  const pods = cluster.all("pods");
  const load = new Map<string, number>();
  for (const pod of pods) if (isActive(pod)) load.set(textAt(pod, "spec.nodeName"), (load.get(textAt(pod, "spec.nodeName")) ?? 0) + 1);
  for (const pod of pods) {
    if (textAt(pod, "spec.nodeName") !== "" || !isActive(pod)) continue;
    const volumes = volumesOf(cluster, pod);
    const nodes = volumes.problem === "" ? cluster.all("nodes").filter((node) => suits(pod, node) && volumes.reach(node)) : [];
    const best = nodes.sort((a, b) => (load.get(a.metadata.name!) ?? 0) - (load.get(b.metadata.name!) ?? 0))[0]?.metadata.name;
    const { namespace = "", name = "" } = pod.metadata;
    if (best === undefined) {
      const total = cluster.all("nodes").length;
      const why = volumes.problem || (total === 0 ? "no nodes are registered" : `${total} node(s) are not ready, cordoned, tainted or not selected`);
      const message = `0/${total} nodes are available: ${why}.`;
      if (listAt(pod, "status.conditions").some((one) => isMap(one) && one["type"] === "PodScheduled" && one["message"] === message)) continue;
      await cluster.change("", "pods", pod, "status", NAME, (found) =>
        withStatusCondition(found, { type: "PodScheduled", status: "False", reason: "Unschedulable", message }, cluster.now()),
      );
      await cluster.tell(pod, "Warning", "FailedScheduling", message, NAME);
      continue;
    }
    load.set(best, (load.get(best) ?? 0) + 1);
    // where another scheduler was faster that is a conflict, and nothing is told
    if ((await cluster.change("", "pods", pod, "binding", NAME, (found) => bound(found, best, cluster.now()))) === undefined) continue;
    await cluster.tell(pod, "Normal", "Scheduled", `Successfully assigned ${namespace}/${name} to ${best}`, NAME);
  }
}
