/** The conditions in an object's status. Pure. */
import type { KubeObject } from "../../schema/index.ts";
import { isPlainObject, type JsonMap, listAt } from "./kube-object.ts";

export function conditionOf(object: KubeObject, type: string): JsonMap | undefined {
  return listAt(object, "status.conditions")
    .filter(isPlainObject)
    .find((one) => one["type"] === type);
}

export const isReady = (object: KubeObject): boolean => conditionOf(object, "Ready")?.["status"] === "True";

/** Sets a condition in a list. Its transition time changes only when its status does. */
export function withCondition(conditions: readonly unknown[], next: JsonMap, now: string): JsonMap[] {
  const known = conditions.filter(isPlainObject);
  const before = known.find((one) => one["type"] === next["type"]);
  const lastTransitionTime =
    before !== undefined && before["status"] === next["status"] ? before["lastTransitionTime"] : now;
  return [...known.filter((one) => one !== before), { ...next, lastTransitionTime }];
}

export function withStatusCondition(object: KubeObject, next: JsonMap, now: string): KubeObject {
  return {
    ...object,
    status: {
      ...(object["status"] as JsonMap | undefined),
      conditions: withCondition(listAt(object, "status.conditions"), next, now),
    },
  };
}
