/** Finds the fields that cause a problem, so that the other changes of their object can go through. */
import type { KubeObject, Schema } from "../../../../kubernetes/schema/index.ts";
import { type Field, fieldText, withFields } from "../../fields/compare.ts";
import { startsWith } from "../../fields/path.ts";
import { changedContent } from "../../fields/versions.ts";

/**
 * The fields that `object` must take from `source` to lose the problem. None of them can be spared.
 * @returns none if `source` has the problem too
 */
export function culpritsOf(
  object: KubeObject,
  source: KubeObject,
  schema: Schema,
  hasProblem: (object: KubeObject) => boolean,
): Field[] {
  let fields = changedContent(object, source, schema);
  if (hasProblem(withFields(object, fields, source))) return [];
  // It tries large groups first, because a definition's schema can differ in thousands of fields.
  for (let size = fields.length; size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2))
    for (let start = 0; start < fields.length;) {
      const others = fields.toSpliced(start, size);
      if (hasProblem(withFields(object, others, source))) start += size;
      else fields = others;
    }
  return fields;
}

/** The field that holds them all directly, such as a probe with its handlers. Otherwise the first of them. */
export function holderOf(fields: readonly Field[]): Field {
  const [first] = fields as [Field];
  const path = first.path.slice(0, -1);
  const areSiblings = fields.every((one) => one.path.length === first.path.length && startsWith(one.path, path));
  // The spec of an object is no part that belongs together.
  return fields.length > 1 && areSiblings && path.length > 1 ? { path, anchor: path.length - 1 } : first;
}

/** How a sentence about `holder` names a field. */
export function textWithin(holder: Field, field: Field): string {
  if (field === holder) return "it";
  const isInside = startsWith(field.path, holder.path) && field.path[holder.path.length]?.startsWith("f:") === true;
  return fieldText(isInside ? { ...field, path: field.path.slice(holder.path.length) } : field);
}
