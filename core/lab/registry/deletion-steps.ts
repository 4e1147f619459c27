/** The relations that make one deletion cause another. Pure. */
import type { DeletionStep } from "../../contract/kubernetes/state.ts";

export const owns = (owner: DeletionStep, dependent: DeletionStep): boolean => dependent.owners.includes(owner.uid);

/** Whether the first object is the namespace or the CustomResourceDefinition of the second. */
export function contains({ group, resource, name }: DeletionStep, object: DeletionStep): boolean {
  if (group === "" && resource === "namespaces") return object.namespace === name;
  return group === "apiextensions.k8s.io" && `${object.resource}.${object.group}` === name;
}
