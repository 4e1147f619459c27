/** The place of a field in an object. Its steps are those of managedFields: `f:NAME`, `k:{KEYS}` and `v:VALUE`. */
import type { Schema } from "../../../kubernetes/schema/index.ts";
import { stepTo } from "../../../kubernetes/schema/field-set.ts";
import { jsonText, jsonValue } from "../../../kubernetes/schema/json-text.ts";
import { isPlainObject, type JsonMap, sameJson } from "../../../kubernetes/server/objects/kube-object.ts";

export type FieldPath = readonly string[];

/** The second is that of a taint. */
const IDENTITIES = [["name"], ["effect", "key"]];

export const pathOf = (...names: readonly string[]): FieldPath => names.map((name) => `f:${name}`);

export const startsWith = (path: FieldPath, start: FieldPath): boolean => start.every((step, at) => path[at] === step);

/** "spec.containers[name=web].image" */
export function pathText(path: FieldPath): string {
  const scalar = (value: unknown): string => (typeof value === "string" ? value : jsonText(value));
  const texts = path.map((step) => {
    if (step.startsWith("f:")) return `.${step.slice(2)}`;
    const value = jsonValue(step.slice(2));
    const keys = step.startsWith("k:") ? Object.entries(value as JsonMap) : undefined;
    return `[${keys?.map(([key, one]) => `${key}=${scalar(one)}`).join(",") ?? scalar(value)}]`;
  });
  return texts.join("").slice(1);
}

export function valueAt(root: unknown, path: FieldPath): unknown {
  return path.reduce(childOf, root);
}

/** A null counts as absent, as it does in a patch. */
export function childOf(holder: unknown, step: string): unknown {
  if (!step.startsWith("f:")) return Array.isArray(holder) ? holder[indexOfItem(holder, step)] : undefined;
  const name = step.slice(2);
  return isPlainObject(holder) && Object.hasOwn(holder, name) ? (holder[name] ?? undefined) : undefined;
}

/** @returns -1 if the list lacks it */
export function indexOfItem(list: readonly unknown[], step: string): number {
  const wanted = jsonValue(step.slice(2));
  if (!step.startsWith("k:")) return list.findIndex((item) => sameJson(item, wanted));
  const keys = Object.entries(wanted as JsonMap);
  return list.findIndex((item) => keys.every(([key, value]) => sameJson(childOf(item, `f:${key}`), value)));
}

/**
 * The steps to the items of two versions of a list. A list that its schema treats as a whole, such as a binding's
 * subjects or a definition's versions, is still compared by item if one of `IDENTITIES` tells its items apart.
 * @returns undefined if the items have no identity
 */
export function itemSteps(
  lists: readonly [readonly unknown[], readonly unknown[]],
  schema: Schema | undefined,
): [string[], string[]] | undefined {
  const byKeys =
    (names: readonly string[]) =>
    (item: unknown): string | undefined => {
      const keys = names.map((name) => [name, childOf(item, `f:${name}`)] as const);
      return keys.every(([, value]) => typeof value === "string")
        ? `k:${jsonText(Object.fromEntries(keys))}`
        : undefined;
    };
  const isKeyed = schema?.kind === "list" && schema.list !== "atomic";
  for (const stepOf of isKeyed ? [(item: unknown) => stepTo(item, schema)] : IDENTITIES.map(byKeys)) {
    const steps = lists.map((list) => list.map(stepOf));
    if (steps.every((list) => !list.includes(undefined) && new Set(list).size === list.length))
      return steps as [string[], string[]];
  }
  return undefined;
}

export function schemaAt(schema: Schema | undefined, step: string): Schema | undefined {
  if (schema?.kind === "object") return schema.field(step.slice(2));
  return schema?.kind === "map" || schema?.kind === "list" ? schema.element() : undefined;
}
