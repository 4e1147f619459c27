/** Keeps the values of Secrets out of everything that the user has not asked to see them in. */
import type { KubeObject } from "../../../kubernetes/schema/index.ts";
import { isPlainObject } from "../../../kubernetes/server/objects/kube-object.ts";

export const MASK = "***";

export function isSecret({ apiVersion, kind }: Pick<KubeObject, "apiVersion" | "kind">): boolean {
  return kind === "Secret" && apiVersion === "v1";
}

/** Whether it is a Secret of the right shape, so that `maskSecret` hides all its values. */
export function isMaskable(object: KubeObject): boolean {
  return isSecret(object) && [object["data"], object["stringData"]].every((map) => isPlainObject(map ?? {}));
}

/** For a key that is not an object: K3s' and RKE2's CA keys, and the Secrets of another cluster in the database. */
export function isConfidentialKey(key: string): boolean {
  return /^\/bootstrap\/|\/secrets\//.test(key);
}

/**
 * A copy of a Secret with its values masked; any other object as it is. Annotations are masked too: `kubectl apply` and
 * other tools keep a copy of the data in one, and OpenShift a token.
 * @param mask what to show for the value at a path such as "data.password"
 */
export function maskSecret(object: KubeObject, mask: (path: string) => string = () => MASK): KubeObject {
  if (!isSecret(object)) return object;
  const masked = (values: object, path: string): Record<string, string> =>
    Object.fromEntries(Object.keys(values).map((name) => [name, mask(`${path}.${name}`)]));
  const copy: KubeObject = { ...object, metadata: { ...object.metadata } };
  for (const field of ["data", "stringData"]) {
    const values = object[field];
    if (isPlainObject(values)) copy[field] = masked(values, field);
  }
  const { annotations } = object.metadata;
  if (annotations !== undefined) copy.metadata.annotations = masked(annotations, "metadata.annotations");
  return copy;
}
