/** The /scale subresource of workloads, as an autoscaling/v1 Scale. */
import type { KubeObject } from "../../schema/index.ts";
import { invalid } from "../api-error.ts";
import { at, isPlainObject, type JsonMap, numberAt } from "../objects/kube-object.ts";
import { labelSelectorText, ownPods } from "../objects/selectors.ts";
import { part } from "./strategies.ts";
import { jsonText } from "../../schema/json-text.ts";

export function scaleOf(object: KubeObject): KubeObject {
  const { name, namespace, uid, resourceVersion, creationTimestamp } = object.metadata;
  const selector = ownPods(object);
  return {
    kind: "Scale",
    apiVersion: "autoscaling/v1",
    metadata: {
      name: name!,
      ...(namespace === undefined ? {} : { namespace }),
      uid: uid!,
      resourceVersion: resourceVersion!,
      creationTimestamp: creationTimestamp!,
    },
    spec: { replicas: numberAt(object, "spec.replicas", 0) },
    status: {
      replicas: numberAt(object, "status.replicas", 0),
      ...(selector === undefined ? {} : { selector: labelSelectorText(selector) }),
    },
  };
}

/** The object with the replicas of a changed Scale. @throws ApiError 422 */
export function scaled(object: KubeObject, scale: JsonMap): KubeObject {
  const replicas = at(scale, "spec.replicas");
  if (typeof replicas !== "number" || !Number.isInteger(replicas) || replicas < 0) {
    throw invalid({ group: "autoscaling", plural: "", kind: "Scale" }, object.metadata.name!, [
      {
        reason: "FieldValueInvalid",
        message: `Invalid value: ${jsonText(replicas ?? null)}: must be greater than or equal to 0`,
        field: "spec.replicas",
      },
    ]);
  }
  part(object, "spec")["replicas"] = replicas;
  const version = isPlainObject(scale["metadata"]) ? scale["metadata"]["resourceVersion"] : undefined;
  if (typeof version === "string" && version !== "") object.metadata.resourceVersion = version;
  return object;
}
