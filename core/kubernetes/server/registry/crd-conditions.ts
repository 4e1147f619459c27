/**
 * Sets the NamesAccepted and Established conditions of a new CustomResourceDefinition, after which it is served
 * (kubernetes apiextensions-apiserver pkg/controller/status, pkg/controller/establish). Pure.
 */
import type { KubeObject } from "../../schema/index.ts";
import { at, isPlainObject, type JsonMap, listAt } from "../objects/kube-object.ts";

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
