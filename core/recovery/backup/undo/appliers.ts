/** What an object shows about the manifests that were applied to it, on the client or on the server. */
import type { KubeObject, ManagedFieldsEntry } from "../../../kubernetes/schema/index.ts";
import { fromFieldsV1, stepsOf } from "../../../kubernetes/schema/field-set.ts";
import { isPlainObject, sameJson } from "../../../kubernetes/server/objects/kube-object.ts";
import { LAST_APPLIED } from "../extract/clean.ts";
import { type Field, readField } from "../fields/compare.ts";
import { type FieldPath, pathOf, valueAt } from "../fields/path.ts";
import type { ObjectWrite } from "../fields/versions.ts";

export const LAST_APPLIED_FIELD: Field = { path: pathOf("metadata", "annotations", LAST_APPLIED), anchor: 1 };

export const isApplier = ({ operation, subresource }: ManagedFieldsEntry): boolean =>
  operation === "Apply" && subresource !== "status";

export const managersOf = (object: KubeObject | undefined): readonly ManagedFieldsEntry[] =>
  object?.metadata.managedFields ?? [];

const MANAGERS_FIELD: Field = { path: pathOf("metadata", "managedFields"), anchor: 1 };

/** Those of the two records of earlier applies in which the versions differ. The next apply depends on these records. */
export function changedApplyRecords(before: KubeObject, after: KubeObject): Field[] {
  const [old, next] = [before, after].map((object) =>
    Object.fromEntries(managersOf(object).flatMap((one) => (isApplier(one) ? [[one.manager, one.fieldsV1]] : []))),
  );
  return [
    ...(readField(before, LAST_APPLIED_FIELD) === readField(after, LAST_APPLIED_FIELD) ? [] : [LAST_APPLIED_FIELD]),
    ...(sameJson(old, next) ? [] : [MANAGERS_FIELD]),
  ];
}

/** Whether a manager owns the field, something in it, or a list or map around it that has no parts. */
export function owns({ fieldsV1 }: ManagedFieldsEntry, path: FieldPath): boolean {
  let node: unknown = fieldsV1;
  for (const [depth, step] of path.entries()) {
    if (!isPlainObject(node)) return false;
    // An empty item is owned without its fields.
    if (Object.keys(node).length === 0) return path[depth - 1]?.startsWith("f:") === true;
    node = node[step];
  }
  return node !== undefined;
}

/** The managers whose server-side apply made this write. */
export function appliersIn({ before, after }: ObjectWrite): ManagedFieldsEntry[] {
  return managersOf(after).filter((entry) => {
    if (!isApplier(entry)) return false;
    const old = managersOf(before).find((one) => isApplier(one) && one.manager === entry.manager);
    if (old === undefined || old.time !== entry.time) return true;
    // The time changes only with a value. Other writes take a field from a manager only by changing that field.
    const dropped = [...fromFieldsV1(old.fieldsV1).minus(fromFieldsV1(entry.fieldsV1)).paths].map(stepsOf);
    return dropped.some(
      (path) => valueAt(after, path) !== undefined && sameJson(valueAt(before, path), valueAt(after, path)),
    );
  });
}

/** Whether the manifest of the last client-side apply has the field. */
export function isInLastApplied(object: KubeObject | undefined, path: FieldPath): boolean {
  try {
    return valueAt(JSON.parse(String(readField(object, LAST_APPLIED_FIELD))), path) !== undefined;
  } catch {
    return false;
  }
}

/**
 * Whether a later write applied a manifest that has the field, or that had it before the change. Such a manifest has
 * adopted the new value or has dropped the field, although the write itself changed nothing there.
 */
export function hasAppliedAgain(write: ObjectWrite, { path }: Field, original: KubeObject): boolean {
  const [old, next] = [write.before, write.after].map((object) => readField(object, LAST_APPLIED_FIELD));
  if (next !== undefined && old !== next && [original, write.after].some((one) => isInLastApplied(one, path)))
    return true;
  const earlier = managersOf(original).filter(isApplier);
  return appliersIn(write).some(
    (applier) => owns(applier, path) || earlier.some((one) => one.manager === applier.manager && owns(one, path)),
  );
}
