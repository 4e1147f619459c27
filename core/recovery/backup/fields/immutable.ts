/** Which fields the API server would refuse to change, by the rules of the lab's API server and of a definition. */
import { type KubeObject, validateUpdate } from "../../../kubernetes/schema/index.ts";
import { at, listAt, sameJson, textAt } from "../../../kubernetes/server/objects/kube-object.ts";
import { type Field, withFields } from "./compare.ts";
import { childOf, valueAt } from "./path.ts";

/** The usual rule with which a definition makes a field immutable. Other rules show only in a dry run. */
const UNCHANGED = /^\s*(self\s*==\s*oldSelf|oldSelf\s*==\s*self)\s*$/;

/** @param fields in which `target` differs from `now` @param jsonSchema of a custom object */
export function immutableAmong(
  fields: readonly Field[],
  now: KubeObject,
  target: KubeObject,
  jsonSchema: unknown,
): Field[] {
  const isRefused = (some: readonly Field[]): boolean => validateUpdate(withFields(now, some, target), now).length > 0;
  // Some fields may change together, but not alone.
  const anyIsRefused = isRefused(fields);
  return fields.filter((field) => (anyIsRefused && isRefused([field])) || hasRule(field, now, target, jsonSchema));
}

function hasRule({ path }: Field, now: KubeObject, target: KubeObject, jsonSchema: unknown): boolean {
  let node = jsonSchema;
  return path.some((step, depth) => {
    node = step.startsWith("f:")
      ? (childOf(at(node, "properties"), step) ?? at(node, "additionalProperties"))
      : at(node, "items");
    if (!listAt(node, "x-kubernetes-validations").some((one) => UNCHANGED.test(textAt(one, "rule")))) return false;
    // Such a rule is evaluated only if both versions have the field.
    const [old, next] = [now, target].map((object) => valueAt(object, path.slice(0, depth + 1)));
    return old !== undefined && next !== undefined && !sameJson(old, next);
  });
}
