/** Helpers for the conversions in this directory. They work on plain JSON, which may have any shape. */
import type { KubeObject } from "../../schema/object.ts";
import { at, isPlainObject, type JsonMap, listAt } from "../../server/objects/kube-object.ts";

/**
 * How a version differs from the preferred version of its kind. Each function may change its argument, and leaves the
 * apiVersion and all empty fields to its caller.
 */
export interface Conversion {
  up(object: KubeObject): KubeObject | void;
  /** only for a version that is served together with a later stored one; `release` is Kubernetes' minor release */
  down?(object: KubeObject, release: number): KubeObject | void;
}

/** By "apiVersion kind". */
export type Conversions = Readonly<Record<string, Conversion>>;

export function inVersions(kind: string, apiVersions: readonly string[], conversion: Conversion): Conversions {
  return Object.fromEntries(apiVersions.map((apiVersion) => [`${apiVersion} ${kind}`, conversion]));
}

/** The objects at a path, in which `[]` follows the name of a list: "spec.rules[].http". */
export function objectsAt(value: unknown, path: string): JsonMap[] {
  let found = [value];
  for (const step of path.split("."))
    found = found.flatMap((one) => (step.endsWith("[]") ? listAt(one, step.slice(0, -2)) : [at(one, step)]));
  return found.filter(isPlainObject);
}

/** Removes a field. @returns its value */
export function take(from: JsonMap, name: string): unknown {
  const value = from[name];
  delete from[name];
  return value;
}

export function annotate(object: KubeObject, name: string, value: string): void {
  object.metadata.annotations = { ...object.metadata.annotations, [name]: value };
}

/** Removes an annotation. @returns its value */
export function takeAnnotation({ metadata: { annotations } }: KubeObject, name: string): unknown {
  return isPlainObject(annotations) ? take(annotations, name) : undefined;
}

/** Moves all fields but `kept` into a new field of that name. */
export function nest(parent: JsonMap, name: string, kept: readonly string[]): void {
  const moved = Object.keys(parent).filter((field) => !kept.includes(field));
  parent[name] = Object.fromEntries(moved.map((field) => [field, take(parent, field)]));
}

/** Replaces a field by its own fields. */
export function unnest(parent: JsonMap, name: string): void {
  const inner = parent[name];
  if (!isPlainObject(inner)) return;
  delete parent[name];
  // Unlike Object.assign, this treats "__proto__" as any other key.
  Object.defineProperties(parent, Object.getOwnPropertyDescriptors(inner));
}
