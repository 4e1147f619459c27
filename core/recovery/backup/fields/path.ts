/** The place of a field in an object. Its steps are those of managedFields: `f:NAME`, `k:{KEYS}` and `v:VALUE`. */
import type { Schema } from "../../../kubernetes/schema/index.ts";
import { stepTo } from "../../../kubernetes/schema/field-set.ts";
import { jsonText, jsonValue } from "../../../kubernetes/schema/json-text.ts";
import { isPlainObject, type JsonMap, sameJson } from "../../../kubernetes/server/objects/kube-object.ts";

export type FieldPath = readonly string[];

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
 * subjects or a definition's versions, is still compared by item if its items have distinct names.
 * @returns undefined if the items have no identity
 */
export function itemSteps(
  lists: readonly [readonly unknown[], readonly unknown[]],
  schema: Schema | undefined,
): [string[], string[]] | undefined {
  const stepOf = (item: unknown): string | undefined => {
    if (schema?.kind === "list" && schema.list !== "atomic") return stepTo(item, schema);
    const name = childOf(item, "f:name");
    return typeof name === "string" ? `k:${jsonText({ name })}` : undefined;
  };
  const steps = lists.map((list) => list.map(stepOf));
  const areDistinct = steps.every((list) => !list.includes(undefined) && new Set(list).size === list.length);
  return areDistinct ? (steps as [string[], string[]]) : undefined;
}

export function schemaAt(schema: Schema | undefined, step: string): Schema | undefined {
  if (schema?.kind === "object") return schema.field(step.slice(2));
  return schema?.kind === "map" || schema?.kind === "list" ? schema.element() : undefined;
}
