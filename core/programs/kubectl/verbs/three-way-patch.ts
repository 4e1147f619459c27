/**
 * Computes the patch for `kubectl apply`: it removes fields that were applied before and are now absent, sets the new
 * ones, and leaves the rest. Built-in types use a strategic merge patch with the list keys of the type table; others
 * use a JSON merge patch (apimachinery strategicpatch, jsonmergepatch).
 */
import { isDeepStrictEqual } from "node:util";
import { type Schema, schemaOf } from "../../../kubernetes/schema/schema.ts";
import { isPlainObject, type Json, textAt } from "../objects/json.ts";

function fieldOf(schema: Schema | undefined, name: string): Schema | undefined {
  if (schema?.kind === "object") return schema.field(name);
  return schema?.kind === "map" ? schema.element() : undefined;
}

/** The patch that turns `live` into `wanted`, and removes the fields that only `last` had. */
function diffMap(last: Json, wanted: Json, live: Json, schema: Schema | undefined): Json {
  const patch: Json = {};
  for (const [name, value] of Object.entries(wanted)) {
    const own = fieldOf(schema, name);
    const there = live[name];
    if (value === null) {
      if (there !== undefined && there !== null) patch[name] = null;
    } else if (isPlainObject(value) && isPlainObject(there)) {
      const before = last[name];
      const inner = diffMap(isPlainObject(before) ? before : {}, value, there, own);
      if (Object.keys(inner).length > 0) patch[name] = inner;
    } else if (Array.isArray(value) && schema !== undefined && own?.patch?.strategies.includes("merge") === true) {
      Object.assign(
        patch,
        diffList(name, (last[name] ?? []) as unknown[], value, Array.isArray(there) ? there : [], own),
      );
    } else if (!isDeepStrictEqual(value, there)) patch[name] = value;
  }
  for (const name of Object.keys(last))
    if (!Object.hasOwn(wanted, name) && Object.hasOwn(live, name)) patch[name] = null;
  return patch;
}

function diffList(
  name: string,
  last: readonly unknown[],
  wanted: readonly unknown[],
  live: readonly unknown[],
  schema: Schema,
): Json {
  const key = schema.patch?.key;
  const same = (a: unknown, b: unknown): boolean =>
    key === undefined ? isDeepStrictEqual(a, b) : isPlainObject(a) && isPlainObject(b) && a[key] === b[key];
  const gone = last.filter((one) => !wanted.some((each) => same(each, one)) && live.some((each) => same(each, one)));
  const element = schema.kind === "list" ? schema.element() : undefined;
  const changed: unknown[] = [];
  for (const one of wanted) {
    const there = live.find((each) => same(each, one));
    if (there === undefined) changed.push(one);
    else if (key !== undefined && isPlainObject(one) && isPlainObject(there)) {
      const before = last.find((each) => same(each, one));
      const inner = diffMap(isPlainObject(before) ? before : {}, one, there, element);
      if (Object.keys(inner).length > 0) changed.push({ ...inner, [key]: one[key] });
    }
  }
  if (changed.length === 0 && gone.length === 0) return {};
  if (key === undefined)
    return {
      ...(changed.length > 0 ? { [name]: changed } : {}),
      ...(gone.length > 0 ? { [`$deleteFromPrimitiveList/${name}`]: gone } : {}),
    };
  const removed = gone.map((one) => ({ $patch: "delete", [key]: (one as Json)[key] }));
  return {
    [`$setElementOrder/${name}`]: wanted.map((one) => ({ [key]: (one as Json)[key] })),
    [name]: [...changed, ...removed],
  };
}

export function threeWayPatch(
  last: Json,
  wanted: Json,
  live: Json,
): { readonly kind: "strategic" | "merge"; readonly patch: Json } {
  const schema = schemaOf(textAt(wanted, "apiVersion"), textAt(wanted, "kind"));
  return { kind: schema === undefined ? "merge" : "strategic", patch: diffMap(last, wanted, live, schema) };
}
