/** Finds the fields in which two versions of an object differ, and sets such a field in another version. */
import type { Schema } from "../../../kubernetes/schema/index.ts";
import { isPlainObject, type JsonMap, sameJson } from "../../../kubernetes/server/objects/kube-object.ts";
import { childOf, type FieldPath, indexOfItem, itemSteps, pathText, schemaAt, valueAt } from "./path.ts";

export interface Field {
  readonly path: FieldPath;
  /** How many steps of the path must exist to set it. The others are maps and lists, which are absent if they are empty. */
  readonly anchor: number;
  /** If it is set, the field is not the list at `path`, but the order of these items in it. */
  readonly items?: readonly string[];
}

export const fieldText = ({ path, items }: Field): string => pathText(path) + (items === undefined ? "" : "[order]");

/** The order of a list comes before its items, which `writeField` places beside their neighbors. */
export function changedFields(before: unknown, after: unknown, schema: Schema | undefined): Field[] {
  return [...compare(before, after, schema, { path: [], anchor: 0 })];
}

function* compare(before: unknown, after: unknown, schema: Schema | undefined, field: Field): Generator<Field> {
  if (sameJson(before, after)) return;
  const { path } = field;
  let { anchor } = field;
  let steps: readonly string[] | undefined;
  const isMap = schema?.kind === "map";
  const [oldMap, newMap] = [before, after].map((value) => value ?? (isMap ? {} : undefined));
  const [oldList, newList] = [before ?? [], after ?? []];
  if (isPlainObject(oldMap) && isPlainObject(newMap)) {
    steps = Object.keys({ ...oldMap, ...newMap }).map((name) => `f:${name}`);
    if (!isMap) anchor = path.length;
  } else if (Array.isArray(oldList) && Array.isArray(newList)) {
    const [old, next] = itemSteps([oldList, newList], schema) ?? [];
    if (old !== undefined && next !== undefined) {
      steps = [...new Set([...old, ...next])];
      const items = old.filter((step) => next.includes(step));
      const isReordered = next.filter((step) => old.includes(step)).some((step, at) => step !== items[at]);
      if (isReordered) yield { path, anchor, items };
    }
  }
  if (steps === undefined) yield field;
  for (const step of steps ?? [])
    yield* compare(childOf(before, step), childOf(after, step), schemaAt(schema, step), {
      path: [...path, step],
      anchor,
    });
}

/** @returns undefined if it is absent; for an order, the steps to the items */
export function readField(object: unknown, { path, items }: Field): unknown {
  const value = valueAt(object, path);
  if (items === undefined || !Array.isArray(value)) return value;
  const position = (step: string): number => indexOfItem(value, step);
  return items.filter((step) => position(step) >= 0).sort((a, b) => position(a) - position(b));
}

/** false if what holds the field is gone, such as the container of an image */
export function canWrite(object: unknown, { path, anchor }: Field): boolean {
  return isPlainObject(valueAt(object, path.slice(0, anchor)));
}

/** Gives the field of `object` the value that it has in `source`. Only if it `canWrite`. */
export function copyField(object: JsonMap, field: Field, source: unknown): void {
  if (field.items === undefined) return writeField(object, field, valueAt(source, field.path), source);
  const list = valueAt(object, field.path);
  if (!Array.isArray(list)) return;
  const steps = (readField(source, field) ?? []) as string[];
  const positions = steps.map((step) => indexOfItem(list, step)).filter((at) => at >= 0);
  const items = positions.map((at): unknown => list[at]);
  for (const [rank, at] of positions.toSorted((a, b) => a - b).entries()) list[at] = items[rank];
}

/** A copy of `object` that has the values of `source` in those of the fields that it can hold. */
export function withFields<T extends JsonMap>(object: T, fields: readonly Field[], source: unknown): T {
  const copy = structuredClone(object);
  for (const field of fields) if (canWrite(copy, field)) copyField(copy, field, source);
  return copy;
}

/** @param value undefined removes it @param model shows where an item belongs, and which empty holders stay */
export function writeField(object: JsonMap, { path, anchor }: Field, value: unknown, model: unknown): void {
  const write = (holder: unknown, depth: number, modelHolder: unknown): void => {
    const step = path[depth]!;
    const inModel = childOf(modelHolder, step);
    let child = structuredClone(value);
    if (depth < path.length - 1) {
      const isList = !path[depth + 1]!.startsWith("f:");
      const existing = childOf(holder, step);
      child = (isList ? Array.isArray(existing) : isPlainObject(existing)) ? existing : isList ? [] : {};
      write(child, depth + 1, inModel);
      const isOmitted = inModel === undefined || Object.keys(inModel as object).length > 0;
      if (depth >= anchor && isOmitted && Object.keys(child as object).length === 0) child = undefined;
    }
    if (Array.isArray(holder)) setItem(holder, step, child, Array.isArray(modelHolder) ? modelHolder : []);
    else if (child === undefined) Reflect.deleteProperty(holder as object, step.slice(2));
    // An assignment to "__proto__" would not make a field.
    else Object.defineProperty(holder, step.slice(2), { value: child, ...ORDINARY });
  };
  write(object, 0, model);
}

const ORDINARY = { enumerable: true, writable: true, configurable: true };

function setItem(list: unknown[], step: string, item: unknown, model: readonly unknown[]): void {
  const at = indexOfItem(list, step);
  if (at >= 0) list.splice(at, 1, ...(item === undefined ? [] : [item]));
  else if (item !== undefined) {
    // The order matters, as for a variable that refers to an earlier variable.
    const names = step.startsWith("k:") ? Object.keys(JSON.parse(step.slice(2)) as object) : undefined;
    const identity = (one: unknown): unknown => names?.map((name) => childOf(one, `f:${name}`)) ?? one;
    const earlier = model.slice(0, Math.max(0, indexOfItem(model, step))).map(identity);
    const neighbor = list.findLastIndex((one) => earlier.some((other) => sameJson(other, identity(one))));
    list.splice(neighbor + 1, 0, item);
  }
}
