/** The finalizers of an object. Pure. */
import type { KubeObject } from "../../schema/index.ts";
import { listAt } from "./kube-object.ts";

/** A Namespace has further finalizers in its spec. */
export function finalizersOf(object: KubeObject): string[] {
  const isNamespace = object.apiVersion === "v1" && object.kind === "Namespace";
  return [...listAt(object, "metadata.finalizers"), ...(isNamespace ? listAt(object, "spec.finalizers") : [])].map(
    String,
  );
}
