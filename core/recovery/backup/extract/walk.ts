/** Visits the fields of an object of any kind. */
import type { KubeObject } from "../../../kubernetes/schema/index.ts";
import { isPlainObject } from "../../../kubernetes/server/objects/kube-object.ts";
import { LAST_APPLIED } from "./clean.ts";

/** These repeat or describe other fields. */
const SKIPPED = new Set(["status", "managedFields", "openAPIV3Schema", LAST_APPLIED]);

/** At any depth. Each item of a list comes with the name of the list. */
export function* fieldsIn(object: KubeObject): Generator<readonly [name: string, value: unknown]> {
  const fields: (readonly [string, unknown])[] = Object.entries(object);
  // The loop also visits what it appends, so that deep nesting cannot overflow the stack.
  for (const field of fields) {
    const [name, value] = field;
    if (SKIPPED.has(name)) continue;
    if (Array.isArray(value)) for (const item of value) fields.push([name, item]);
    else yield field;
    if (isPlainObject(value)) for (const inner of Object.entries(value)) fields.push(inner);
  }
}
