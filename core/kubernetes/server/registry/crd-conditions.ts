/**
 * Sets the conditions of a CustomResourceDefinition: NamesAccepted and Established, after which it is served, and
 * Terminating (kubernetes apiextensions-apiserver pkg/controller/status, pkg/controller/establish). Pure.
 */
import type { KubeObject } from "../../schema/index.ts";
import { withStatusCondition } from "../objects/conditions.ts";
import { at, isPlainObject, type JsonMap, listAt } from "../objects/kube-object.ts";

export const CRD_CLEANUP = "customresourcecleanup.apiextensions.k8s.io";

/** A definition stays until its custom resources have been deleted. @param now RFC 3339 */
export function awaitingCleanup(crd: KubeObject, now: string): KubeObject {
  const finalizers = [...new Set([...(crd.metadata.finalizers ?? []), CRD_CLEANUP])];
  const message = "CustomResourceDefinition marked for deletion; CustomResource deletion will begin soon";
  return withStatusCondition(
    { ...crd, metadata: { ...crd.metadata, deletionTimestamp: now, finalizers } },
    { type: "Terminating", status: "True", reason: "InstanceDeletionPending", message },
    now,
  );
}

export function isEstablished(crd: KubeObject): boolean {
  return listAt(crd, "status.conditions").some(
    (one) => isPlainObject(one) && one["type"] === "Established" && one["status"] === "True",
  );
}

/** The names cannot conflict, because the CRD's own name is derived from them. @param now RFC 3339 */
export function established(crd: KubeObject, now: string): KubeObject {
  if (isEstablished(crd)) return crd;
  const condition = (type: string, reason: string, message: string): JsonMap => ({
    type,
    status: "True",
    reason,
    message,
    lastTransitionTime: now,
  });
  const conditions = [
    condition("NamesAccepted", "NoConflicts", "no conflicts found"),
    condition("Established", "InitialNamesAccepted", "the initial names have been accepted"),
  ];
  return {
    ...crd,
    status: {
      ...(at(crd, "status") as JsonMap | undefined),
      conditions,
      acceptedNames: structuredClone(at(crd, "spec.names")),
    },
  };
}
