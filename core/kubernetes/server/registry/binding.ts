/**
 * The binding subresource: the only update that can assign a pod to a node (kubernetes pkg/registry/core/pod/storage,
 * BindingREST).
 */
import type { KubeObject } from "../../schema/index.ts";
import { ApiError } from "../api-error.ts";
import { at, isPlainObject, type JsonMap, listAt, textAt } from "../objects/kube-object.ts";
import type { WriteContext, Writes } from "./writes.ts";

/** @param now RFC 3339 @throws ApiError 409 if the pod cannot be bound */
export function bound(pod: KubeObject, node: string, now: string): KubeObject {
  const { name = "" } = pod.metadata;
  const why = obstacle(pod);
  if (why !== undefined)
    throw new ApiError(409, "Conflict", `Operation cannot be fulfilled on pods/binding "${name}": pod ${name} ${why}`, {
      name,
      kind: "pods/binding",
    });
  const others = listAt(pod, "status.conditions").filter((one) => isPlainObject(one) && one["type"] !== "PodScheduled");
  const conditions = [
    ...others,
    { type: "PodScheduled", status: "True", lastProbeTime: null, lastTransitionTime: now },
  ];
  return {
    ...pod,
    spec: { ...(pod["spec"] as JsonMap), nodeName: node },
    status: { ...(pod["status"] as JsonMap | undefined), conditions },
  };
}

function obstacle(pod: KubeObject): string | undefined {
  const node = textAt(pod, "spec.nodeName");
  if (pod.metadata.deletionTimestamp !== undefined) return "is being deleted, cannot be assigned to a host";
  if (node !== "") return `is already assigned to node "${node}"`;
  return listAt(pod, "spec.schedulingGates").length > 0 ? "has non-empty .spec.schedulingGates" : undefined;
}

/** Applies a Binding, which is named after its pod. @throws ApiError */
export async function bind(
  pods: Writes,
  namespace: string,
  binding: JsonMap,
  context: WriteContext,
  now: string,
): Promise<void> {
  const [kind, node] = [textAt(binding, "target.kind"), textAt(binding, "target.name")];
  const wrong = [
    ...(kind === "" || kind === "Node"
      ? []
      : [`target.kind: Unsupported value: ${JSON.stringify(kind)}: supported values: "Node", "<empty>"`]),
    ...(node === "" ? ["target.name: Required value"] : []),
  ];
  // Kubernetes has no specific status for these errors
  if (wrong.length > 0) throw new ApiError(500, "", wrong.length === 1 ? wrong[0]! : `[${wrong.join(", ")}]`);
  const [uid, annotations] = [textAt(binding, "metadata.uid"), at(binding, "metadata.annotations")];
  await pods.change(namespace, textAt(binding, "metadata.name"), "binding", context, (pod) => {
    // bind the pod that the scheduler saw, not a later one with the same name
    if (uid !== "") pod.metadata.uid = uid;
    if (isPlainObject(annotations))
      pod.metadata.annotations = { ...pod.metadata.annotations, ...(annotations as Record<string, string>) };
    return bound(pod, node, now);
  });
}
