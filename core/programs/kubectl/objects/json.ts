/** Plain JSON of the API, read without knowing its type. */
import { isNumeric, jsonText } from "../../../kubernetes/schema/json-text.ts";

export type Json = Record<string, unknown>;

export interface ObjectMeta {
  readonly name?: string;
  readonly generateName?: string;
  readonly namespace?: string;
  readonly uid?: string;
  readonly resourceVersion?: string;
  readonly creationTimestamp?: string | null;
  readonly deletionTimestamp?: string;
  readonly generation?: number;
  readonly labels?: Readonly<Record<string, string>>;
  readonly annotations?: Readonly<Record<string, string>>;
  readonly ownerReferences?: readonly {
    readonly uid: string;
    readonly controller?: boolean;
    readonly kind: string;
    readonly name: string;
  }[];
}

/** An object of the API. */
export interface KubeObject extends Json {
  readonly apiVersion?: string;
  readonly kind?: string;
  readonly metadata: ObjectMeta & Json;
}

export function isObject(value: unknown): value is Json {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/** What stands at a path of plain names: `at(pod, "status.phase")`. */
export function at(value: unknown, path: string): unknown {
  let here = value;
  for (const step of path.split(".")) {
    if (!isObject(here)) return undefined;
    here = here[step];
  }
  return here;
}

export function textAt(value: unknown, path: string): string {
  return textOf(at(value, path));
}

export function numberAt(value: unknown, path: string, otherwise = 0): number {
  const found = at(value, path);
  return isNumeric(found) ? Number(found) : otherwise;
}

export function mapsAt(value: unknown, path: string): readonly Json[] {
  const found = at(value, path);
  return Array.isArray(found) ? found.filter(isObject) : [];
}

export function listAt(value: unknown, path: string): readonly unknown[] {
  const found = at(value, path);
  return Array.isArray(found) ? (found as unknown[]) : [];
}

export function mapAt(value: unknown, path: string): Json {
  const found = at(value, path);
  return isObject(found) ? found : {};
}

/** Text as it is, nothing as "", all else as JSON. */
export function textOf(value: unknown): string {
  if (value === undefined || value === null) return "";
  if (typeof value === "string") return value;
  return typeof value === "number" || typeof value === "boolean" ? String(value) : jsonText(value);
}

export function nameOf(object: unknown): string {
  return textAt(object, "metadata.name");
}

export function namespaceOf(object: unknown): string {
  return textAt(object, "metadata.namespace");
}

/** A copy with `value` at a path; objects on the way are made. */
export function withAt<T extends Json>(object: T, path: readonly string[], value: unknown): T {
  const [first, ...rest] = path;
  if (first === undefined) return object;
  const inner = object[first];
  const next = rest.length === 0 ? value : withAt(isObject(inner) ? inner : {}, rest, value);
  const copy: Json = { ...object, [first]: next };
  if (next === undefined) delete copy[first];
  return copy as T;
}

/** The same with the names of every map in order, as Go prints maps. */
export function sorted(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(sorted);
  if (!isObject(value)) return value;
  return Object.fromEntries(
    Object.keys(value)
      .sort((a, b) => Buffer.compare(Buffer.from(a), Buffer.from(b)))
      .map((name) => [name, sorted(value[name])]),
  );
}

/** Without what Go leaves out as empty: "", false, and lists and maps of nothing. */
export function filled(object: Json): Json {
  const isEmpty = (value: unknown): boolean =>
    value === undefined ||
    value === "" ||
    value === false ||
    (typeof value === "object" && Object.keys(value ?? {}).length === 0);
  return Object.fromEntries(Object.entries(object).filter(([, value]) => !isEmpty(value)));
}

export const byText = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);
