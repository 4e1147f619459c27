/** Node taints and pod tolerations. Pure. */
import type { KubeObject } from "../schema/index.ts";
import { isPlainObject, type JsonMap, listAt, numberAt, textAt } from "../server/objects/kube-object.ts";

export const taintsOf = (node: KubeObject): JsonMap[] => listAt(node, "spec.taints").filter(isPlainObject);

/** The pod's first toleration that matches this taint. */
export function tolerationOf(pod: KubeObject, taint: JsonMap): JsonMap | undefined {
  return listAt(pod, "spec.tolerations")
    .filter(isPlainObject)
    .find((one) => {
      if (textAt(one, "effect") !== "" && one["effect"] !== taint["effect"]) return false;
      if (textAt(one, "key") === "") return one["operator"] === "Exists";
      return (
        one["key"] === taint["key"] && (one["operator"] === "Exists" || textAt(one, "value") === textAt(taint, "value"))
      );
    });
}

/** How many ms a pod tolerates the node's NoExecute taints; Infinity for no limit. */
export function toleratedMs(pod: KubeObject, node: KubeObject): number {
  const limits = taintsOf(node)
    .filter(({ effect }) => effect === "NoExecute")
    .map((taint) => tolerationOf(pod, taint))
    .map((toleration) => (toleration === undefined ? 0 : numberAt(toleration, "tolerationSeconds", Infinity) * 1000));
  return Math.max(0, Math.min(...limits));
}
