/**
 * What the pods of a node add up to, as in kube-scheduler's NodeInfo. Each sum is computed once for a list of pods, so a
 * decision does not have to read all pods of the cluster again.
 */
import type { KubeObject, Quantity } from "../../schema/index.ts";
import { podAmount, sum } from "../../server/objects/amounts.ts";
import { at, listAt, numberAt } from "../../server/objects/kube-object.ts";
import { isPodTerminal } from "../pods.ts";

type Pods = readonly KubeObject[];

/** The caches replace an object that changes, and the scheduler replaces a list, so a result stays valid. */
function once<Key extends object, T>(compute: (key: Key, name: string) => T): (key: Key, name?: string) => T {
  const known = new WeakMap<Key, Map<string, T>>();
  return (key, name = "") => {
    let results = known.get(key);
    if (results === undefined) known.set(key, (results = new Map<string, T>()));
    if (!results.has(name)) results.set(name, compute(key, name));
    return results.get(name)!;
  };
}

export const priorityOf = (pod: KubeObject): number => numberAt(pod, "spec.priority", 0);

export const requestOf = once((pod: KubeObject, resource): Quantity => podAmount(pod, "requests", resource));
export const requestsOf = once((pods: Pods, resource): Quantity => sum(pods.map((pod) => requestOf(pod, resource))));

export const silentIn = once(
  (pod: KubeObject, resource): number =>
    listAt(pod, "spec.containers").filter((one) => at(one, `resources.requests.${resource}`) === undefined).length,
);
/** The number of containers that do not request a resource. */
export const silentAmong = once((pods: Pods, resource): number =>
  pods.reduce((count, pod) => count + silentIn(pod, resource), 0),
);

export const unfinished = once((pods: Pods): Pods => pods.filter((pod) => !isPodTerminal(pod)));
export const countOwnedBy = once(
  (pods: Pods, uid): number => pods.filter(({ metadata }) => metadata.ownerReferences?.[0]?.uid === uid).length,
);
export const withAntiAffinity = once((pods: Pods): Pods =>
  pods.filter((pod) => at(pod, "spec.affinity.podAntiAffinity") !== undefined),
);
export const lowestPriority = once((pods: Pods): number => Math.min(...pods.map(priorityOf)));
