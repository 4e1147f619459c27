/** Sets a pod's priority from its PriorityClass (admission plugin Priority). */
import type { KubeObject } from "../../schema/index.ts";
import { forbidden } from "../api-error.ts";
import { type JsonMap, numberAt, textAt } from "../objects/kube-object.ts";
import type { ServedType } from "../served-type.ts";
import { part } from "../registry/strategies.ts";

export interface PriorityDependencies {
  priorityClasses(): Promise<readonly KubeObject[]>;
}

/** These classes exist in every cluster, even before anything is stored. */
export const SYSTEM_CLASSES: Readonly<Record<string, { readonly value: number; readonly description: string }>> = {
  "system-cluster-critical": {
    value: 2_000_000_000,
    description:
      "Used for system critical pods that must run in the cluster, but can be moved to another node if necessary.",
  },
  "system-node-critical": {
    value: 2_000_001_000,
    description: "Used for system critical pods that must not be moved from their current node.",
  },
};

/** @throws ApiError 403 if the PriorityClass does not exist */
export async function applyPriority(type: ServedType, pod: KubeObject, ways: PriorityDependencies): Promise<void> {
  const spec = part(pod, "spec");
  const wanted = textAt(spec, "priorityClassName");
  const system = SYSTEM_CLASSES[wanted];
  let found: JsonMap | undefined = system === undefined ? undefined : { ...system };
  if (found === undefined) {
    const classes = await ways.priorityClasses();
    found = classes.find((one) => (wanted === "" ? one["globalDefault"] === true : one.metadata.name === wanted));
    if (found === undefined && wanted !== "")
      throw forbidden(type, pod.metadata.name ?? "", `no PriorityClass with name ${wanted} was found`);
    if (found !== undefined) spec["priorityClassName"] = (found as KubeObject).metadata.name;
  }
  spec["priority"] = numberAt(found, "value", 0);
  spec["preemptionPolicy"] ??= textAt(found, "preemptionPolicy") || "PreemptLowerPriority";
}
