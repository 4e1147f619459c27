/** Reads fields of API objects (plain JSON) by paths that may not exist, and compares objects. */
import { isPlainObject } from "../../../base/proto/plain-object.ts";
import { isNumeric } from "../../schema/json-text.ts";

export { isPlainObject };

export type JsonMap = Record<string, unknown>;

/**
 * Caches split paths, because lookups with freshly split strings are slow. It is bounded: clients supply some paths.
 */
const knownSteps = new Map<string, readonly string[]>();
const KNOWN_PATHS_MAX = 2000;

function stepsOf(path: string): readonly string[] {
  let steps = knownSteps.get(path);
  if (steps === undefined) {
    if (knownSteps.size >= KNOWN_PATHS_MAX) knownSteps.clear();
    knownSteps.set(path, (steps = path.split(".")));
  }
  return steps;
}

/** The value at a path such as "spec.replicas"; undefined if there is none. */
export function at(value: unknown, path: string): unknown {
  let here = value;
  for (const step of stepsOf(path)) {
    if (!isPlainObject(here)) return undefined;
    here = here[step];
  }
  return here;
}

export function listAt(value: unknown, path: string): readonly unknown[] {
  const found = at(value, path);
  return Array.isArray(found) ? (found as readonly unknown[]) : [];
}

/** A scalar as text; "" for anything else. */
export function textAt(value: unknown, path: string): string {
  const found = at(value, path);
  return typeof found === "string" || isNumeric(found) || typeof found === "boolean" ? String(found) : "";
}

export function numberAt(value: unknown, path: string, otherwise = 0): number {
  const found = at(value, path);
  return isNumeric(found) ? Number(found) : otherwise;
}

/** RFC 3339 with whole seconds, as metav1.Time is written. */
export function timeText(ms: number): string {
  return new Date(ms).toISOString().replace(/\.\d+Z$/, "Z");
}

/** RFC 3339 with microseconds, as metav1.MicroTime is written. */
export function microTimeText(ms: number): string {
  return new Date(ms).toISOString().replace(/Z$/, "000Z");
}

/** Whether two JSON values are equal, ignoring the order of fields. */
export function sameJson(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (Array.isArray(a) || Array.isArray(b)) {
    return (
      Array.isArray(a) && Array.isArray(b) && a.length === b.length && a.every((one, index) => sameJson(one, b[index]))
    );
  }
  if (!isPlainObject(a) || !isPlainObject(b)) return false;
  const keys = Object.keys(a).filter((key) => a[key] !== undefined);
  return (
    keys.length === Object.keys(b).filter((key) => b[key] !== undefined).length &&
    keys.every((key) => sameJson(a[key], b[key]))
  );
}
