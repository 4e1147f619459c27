/** A JSON patch (RFC 6902) that tests every value before it changes it, and leaves all other fields free to differ. */
import type { Schema } from "../../../kubernetes/schema/index.ts";
import { isPlainObject, type JsonMap, sameJson } from "../../../kubernetes/server/objects/kube-object.ts";
import { childOf, type FieldPath, itemSteps, schemaAt } from "../fields/path.ts";

export interface Operation {
  readonly op: "test" | "add" | "replace" | "remove";
  readonly path: string;
  readonly value?: unknown;
}

export interface GuardedPatch {
  /** the tests that hold before the change, and those that hold after it */
  readonly expected: Operation[];
  readonly result: Operation[];
  readonly changes: Operation[];
}

/** The API server's library takes an absent field for null. */
export const testOf = (path: string, value: unknown): Operation => ({ op: "test", path, value: value ?? null });

/** Only for a path without list items. */
export const pointerOf = (path: FieldPath): string =>
  path.map((step) => `/${step.slice(2).replaceAll("~", "~0").replaceAll("/", "~1")}`).join("");

export function guardedPatch(from: JsonMap, to: JsonMap, schema: Schema | undefined): GuardedPatch {
  const patch: GuardedPatch = { expected: [], result: [], changes: [] };
  addDifferences(patch, from, to, schema, "");
  return patch;
}

function addDifferences(
  patch: GuardedPatch,
  from: unknown,
  to: unknown,
  schema: Schema | undefined,
  path: string,
): void {
  if (sameJson(from, to)) return;
  if (isPlainObject(from) && isPlainObject(to)) {
    for (const step of Object.keys({ ...from, ...to }).map((name) => `f:${name}`))
      addDifferences(patch, childOf(from, step), childOf(to, step), schemaAt(schema, step), path + pointerOf([step]));
    return;
  }
  const [steps, others] = (Array.isArray(from) && Array.isArray(to) ? itemSteps([from, to], schema) : undefined) ?? [];
  if (steps !== undefined && sameJson(steps, others)) {
    for (const [index, step] of steps.entries()) {
      const [old, next] = [childOf(from, step), childOf(to, step)];
      if (sameJson(old, next)) continue;
      // A patch names an item by its position, at which another item may be by now.
      for (const key of Object.keys(JSON.parse(step.slice(2)) as object).map((name) => `f:${name}`))
        for (const tests of [patch.expected, patch.result])
          tests.push(testOf(`${path}/${index}${pointerOf([key])}`, childOf(old, key)));
      addDifferences(patch, old, next, schemaAt(schema, step), `${path}/${index}`);
    }
    return;
  }
  // No test says that a list lacks an item, so a list that gains or loses items is tested and replaced as a whole.
  patch.expected.push(testOf(path, from));
  patch.result.push(testOf(path, to));
  patch.changes.push(
    to === undefined ? { op: "remove", path } : { op: from === undefined ? "add" : "replace", path, value: to },
  );
}
