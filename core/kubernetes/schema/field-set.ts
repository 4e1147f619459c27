/**
 * Sets of field paths in Kubernetes' FieldsV1 form: `{"f:spec":{"f:ports":{"k:{\"port\":80}":{".":{},"f:port":{}}}}}`.
 * A step is `f:name` of an object or map, `k:{keys}` of a keyed list, `v:value` of a set; "." means that the path
 * itself is a member.
 */
import { byBytes } from "./encode.ts";
import { isPlainObject } from "../../base/proto/plain-object.ts";
import type { ListSchema, Schema } from "./schema.ts";
import { isNumeric, jsonText, jsonValue } from "./json-text.ts";

type Json = Record<string, unknown>;

/** Members by joined path. Steps are joined with a control character, which no JSON text contains unescaped. */
export class FieldSet {
  constructor(readonly paths: ReadonlySet<string> = new Set()) {}

  has(path: string): boolean {
    return this.paths.has(path);
  }
  union(other: FieldSet): FieldSet {
    return new FieldSet(new Set([...this.paths, ...other.paths]));
  }
  minus(other: FieldSet): FieldSet {
    return new FieldSet(new Set([...this.paths].filter((path) => !other.paths.has(path))));
  }
  within(other: FieldSet): FieldSet {
    return new FieldSet(new Set([...this.paths].filter((path) => other.paths.has(path))));
  }
  filter(keep: (path: string) => boolean): FieldSet {
    return new FieldSet(new Set([...this.paths].filter(keep)));
  }
  /** The paths that have a member inside them. */
  containers(): FieldSet {
    const found = new Set<string>();
    for (const path of this.paths)
      for (let end = path.lastIndexOf(SEPARATOR); end > 0; end = path.lastIndexOf(SEPARATOR, end - 1)) {
        const outer = path.slice(0, end);
        if (found.has(outer)) break;
        found.add(outer);
      }
    return new FieldSet(found);
  }
  get size(): number {
    return this.paths.size;
  }
}

const SEPARATOR = "\u0001";

function join(path: string, step: string): string {
  return path === "" ? step : `${path}${SEPARATOR}${step}`;
}

export function stepsOf(path: string): string[] {
  return path === "" ? [] : path.split(SEPARATOR);
}

/** Canonical JSON: keys sorted, as structured-merge-diff writes them. */
function canonical(value: unknown): string {
  if (!isPlainObject(value)) return jsonText(value);
  const parts = Object.keys(value).sort(byBytes);
  return `{${parts.map((key) => `${JSON.stringify(key)}:${canonical(value[key])}`).join(",")}}`;
}

/** The path step to an element of a keyed list or a set; undefined if the element lacks a key. */
export function stepTo(element: unknown, schema: ListSchema): string | undefined {
  if (schema.list === "set") return `v:${canonical(element)}`;
  if (!isPlainObject(element)) return undefined;
  const keys: Json = {};
  for (const key of schema.keys) {
    const value = element[key] ?? schema.keyDefault(key);
    if (value !== undefined && value !== null) keys[key] = value;
  }
  return Object.keys(keys).length === 0 ? undefined : `k:${canonical(keys)}`;
}

/**
 * All paths of a value: leaves, atomic values, and the elements of keyed lists and sets. Containers are included only
 * if `holders` is set: an update owns a map that it created, but an apply does not.
 */
export function fieldsIn(value: unknown, schema: Schema | undefined, holders: boolean): FieldSet {
  const into = new Set<string>();
  collect(value, schema, holders, "", into);
  return new FieldSet(into);
}

function collect(value: unknown, schema: Schema | undefined, holders: boolean, path: string, into: Set<string>): void {
  if (value === undefined) return;
  const whole = (): void => {
    if (path !== "") into.add(path);
  };
  if (holders) whole();
  if (
    isPlainObject(value) &&
    (schema?.kind === "any" || ((schema?.kind === "object" || schema?.kind === "map") && !schema.atomic))
  ) {
    const inner = (name: string): Schema | undefined =>
      schema.kind === "object" ? schema.field(name) : schema.kind === "map" ? schema.element() : schema;
    const names = Object.keys(value).filter((name) => inner(name) !== undefined);
    if (names.length === 0) whole();
    for (const name of names) collect(value[name], inner(name), holders, join(path, `f:${name}`), into);
  } else if (schema?.kind === "list" && schema.list !== "atomic" && Array.isArray(value)) {
    const steps = value.map((one) => stepTo(one, schema));
    for (const [index, step] of steps.entries()) {
      if (step === undefined) continue;
      const inner = join(path, step);
      into.add(inner);
      // elements that share a key are owned together, as one whole
      const shared = holders && steps.indexOf(step) !== steps.lastIndexOf(step);
      if (schema.list === "map" && !shared) collect(value[index], schema.element(), holders, inner, into);
    }
  } else {
    whole();
  }
}

/** The value at a path, or undefined. */
export function valueAt(value: unknown, schema: Schema | undefined, steps: readonly string[]): unknown {
  let at = value;
  let node = schema;
  for (const step of steps) {
    const found = child(at, node, step);
    if (found === undefined) return undefined;
    at = found.value;
    node = found.schema;
  }
  return at;
}

/** The child at one path step, or undefined. */
export function child(
  value: unknown,
  schema: Schema | undefined,
  step: string,
): { value: unknown; schema: Schema | undefined; key: string | number } | undefined {
  if (step.startsWith("f:")) {
    const name = step.slice(2);
    if (!isPlainObject(value) || !Object.hasOwn(value, name)) return undefined;
    const inner = schema?.kind === "object" ? schema.field(name) : schema?.kind === "map" ? schema.element() : schema;
    return { value: value[name], schema: inner, key: name };
  }
  if (!Array.isArray(value) || schema?.kind !== "list") return undefined;
  const index = value.findIndex((one) => stepTo(one, schema) === step);
  return index < 0 ? undefined : { value: value[index] as unknown, schema: schema.element(), key: index };
}

export function toFieldsV1(set: FieldSet): Json {
  const root: Json = {};
  for (const path of set.paths) {
    let at = root;
    for (const step of stepsOf(path)) at = (at[step] ??= {}) as Json;
    at["."] = {};
  }
  return tidy(root);
}

/** Orders by bytes, but list elements by their key values, so that port 80 comes before 443. */
function byStep(a: string, b: string): number {
  if (!a.startsWith("k:") || !b.startsWith("k:")) return byBytes(a, b);
  const [ours, theirs] = [a, b].map((step) => Object.entries(jsonValue(step.slice(2)) as Json).flat()) as [
    unknown[],
    unknown[],
  ];
  const at = ours.findIndex((one, index) => one !== theirs[index]);
  const [x, y] = [ours[at], theirs[at]];
  if (x === undefined || y === undefined) return ours.length - theirs.length;
  return isNumeric(x) && isNumeric(y) ? Number(x > y) - Number(x < y) : byBytes(String(x), String(y));
}

/** The order in which conflicts are listed: on each level, leaves come before nested paths. */
export function byPath(a: string, b: string): number {
  const [ours, theirs] = [stepsOf(a), stepsOf(b)];
  const at = ours.findIndex((step, index) => step !== theirs[index]);
  if (at < 0 || at === theirs.length) return ours.length - theirs.length;
  return Number(theirs.length === at + 1) - Number(ours.length === at + 1) || byStep(ours[at]!, theirs[at]!);
}

/** Sorts the keys, and omits "." from a node without children, where `{}` means the same. */
function tidy(node: Json): Json {
  const names = Object.keys(node).sort(byStep);
  if (names.length === 1 && names[0] === ".") return {};
  return Object.fromEntries(names.map((name) => [name, name === "." ? {} : tidy(node[name] as Json)]));
}

export function fromFieldsV1(fields: unknown): FieldSet {
  const paths = new Set<string>();
  const walk = (node: unknown, path: string): void => {
    if (!isPlainObject(node)) return;
    const names = Object.keys(node);
    if (names.length === 0 || names.includes(".")) {
      if (path !== "") paths.add(path);
    }
    for (const name of names) if (name !== ".") walk(node[name], join(path, name));
  };
  walk(fields, "");
  return new FieldSet(paths);
}

/** Whether a step from a request names a field, a value or the keys of a list element. */
export function isValidStep(step: string): boolean {
  if (step.startsWith("f:")) return true;
  try {
    const value: unknown = jsonValue(step.slice(2));
    return step.startsWith("v:") || (step.startsWith("k:") && isPlainObject(value));
  } catch {
    return false;
  }
}

/** `.spec.containers[name="a"].image`: how conflicts name a path. */
export function printPath(path: string): string {
  return stepsOf(path)
    .map((step) => {
      if (step.startsWith("f:")) return `.${step.slice(2)}`;
      const value: unknown = jsonValue(step.slice(2));
      if (step.startsWith("v:")) return `[=${jsonText(value)}]`;
      const keys = Object.entries(value as Json);
      return `[${keys.map(([key, one]) => `${key}=${jsonText(one)}`).join(",")}]`;
    })
    .join("");
}
