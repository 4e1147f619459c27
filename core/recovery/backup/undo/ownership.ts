/**
 * Gives reverted fields back to the managers that had them. Otherwise the team's next server-side apply would conflict
 * with the undo, and would not remove a field that its manifest has dropped.
 */
import type { KubeObject, ManagedFieldsEntry, Schema } from "../../../kubernetes/schema/index.ts";
import { FieldSet, fromFieldsV1, stepsOf, toFieldsV1 } from "../../../kubernetes/schema/field-set.ts";
import { sameJson } from "../../../kubernetes/server/objects/kube-object.ts";
import { changedFields, writeField } from "../fields/compare.ts";
import { valueAt } from "../fields/path.ts";
import { appliersIn, isApplier, managersOf } from "./appliers.ts";
import { type Operation, testOf } from "./json-patch.ts";
import type { Revert } from "./revert.ts";

export const FIELD_MANAGER = "quorum-lab-undo";

/** As the API server tells managers apart. */
const idOf = ({ manager, operation, subresource = "", apiVersion }: ManagedFieldsEntry): string =>
  [manager, operation, subresource, operation === "Apply" ? "" : apiVersion].join(" ");

const setOf = (object: KubeObject, id: string): FieldSet =>
  fromFieldsV1(managersOf(object).find((one) => idOf(one) === id)?.fieldsV1);

/** Whether a member of `set` is the same in both objects. A member that holds other members only has to exist. */
function agreement(set: FieldSet, a: KubeObject, b: KubeObject): (member: string) => boolean {
  const holders = set.containers();
  return (member) => {
    const [first, second] = [a, b].map((object) => valueAt(object, stepsOf(member)));
    return sameJson(first, second) || (holders.has(member) && first !== undefined && second !== undefined);
  };
}

/**
 * A server-side apply also shares the fields whose values it repeats. If their first manager has dropped such a field since,
 * only that sharing has kept the field. Changes `target`, whose managers are still those of the newest version.
 */
export function removeDropped(target: KubeObject, { before, after, later }: Revert, schema: Schema): void {
  const unionOf = (object: KubeObject, ids: Iterable<string>): FieldSet =>
    [...ids].reduce((all, id) => all.union(setOf(object, id)), new FieldSet());
  const appliedSince = new Set(later.flatMap((write) => appliersIn(write).map(idOf)));
  for (const id of managersOf(after).filter(isApplier).map(idOf)) {
    if (appliedSince.has(id)) continue;
    const others = unionOf(
      target,
      managersOf(target)
        .map(idOf)
        .filter((other) => other !== id),
    );
    const shared = setOf(after, id).minus(setOf(before, id)).within(unionOf(before, appliedSince));
    const without = structuredClone(target);
    for (const path of [...shared.minus(others).minus(others.containers()).paths].sort().map(stepsOf))
      if (valueAt(without, path) !== undefined) writeField(without, { path, anchor: path.length }, undefined, without);
    for (const field of changedFields(target, without, schema)) writeField(target, field, undefined, before);
  }
}

/**
 * Changes the managers of `target`, for the fields that it has as they were before each write.
 * @param reverts from the newest to the oldest
 */
export function revertOwnership(target: KubeObject, reverts: readonly Revert[]): void {
  const entries = new Map(managersOf(target).map((one) => [idOf(one), one]));
  for (const { before, after, later } of reverts) {
    const appliedSince = new Set(later.flatMap((write) => appliersIn(write).map(idOf)));
    for (const [id, entry] of new Map([after, before].flatMap(managersOf).map((one) => [idOf(one), one]))) {
      if (appliedSince.has(id) || entry.subresource === "status") continue;
      const [had, got] = [setOf(before, id), setOf(after, id)];
      const isBack = agreement(had.union(got), target, before);
      const set = fromFieldsV1(entries.get(id)?.fieldsV1)
        .minus(got.minus(had).filter(isBack))
        .union(had.minus(got).filter(isBack));
      if (set.size === 0) entries.delete(id);
      else entries.set(id, { ...(entries.get(id) ?? entry), fieldsV1: toFieldsV1(set) });
    }
  }
  // In the API server's order, so that the patch that takes the undo back finds them.
  const rank = ({ operation, time = "", manager }: ManagedFieldsEntry): string => `${operation} ${time} ${manager}`;
  target.metadata.managedFields = [...entries.values()].sort((a, b) => (rank(a) < rank(b) ? -1 : 1));
}

/**
 * The API server gives every field that a patch changes to the patch's manager, so a second patch must give the fields
 * back. It appends entries, because controllers reorder the list, and a later entry replaces an earlier entry of its manager.
 * @returns `tests` for the first patch, which fail if a manager has applied since; `operations` for the second
 */
export function handOver(from: KubeObject, to: KubeObject): { tests: Operation[]; operations: Operation[] } {
  const changedIn = (set: FieldSet): FieldSet => set.minus(set.filter(agreement(set, from, to)));
  const appliers = new Map([from, to].flatMap(managersOf).flatMap((one) => (isApplier(one) ? [[idOf(one), one]] : [])));
  if (appliers.size === 0) return { tests: [], operations: [] };
  const entries = [...appliers].flatMap(([id, entry]): ManagedFieldsEntry[] => {
    const [old, next] = [setOf(from, id), setOf(to, id)];
    const isAffected = changedIn(next).size + old.minus(next).size + next.minus(old).size > 0;
    return isAffected ? [{ ...entry, fieldsV1: toFieldsV1(next) }] : [];
  });
  // An apply that drops a shared field changes no value, and so it does not change its manager's time either.
  const endsSharing = [...appliers.keys()].some((id) => {
    const lost = setOf(from, id).minus(setOf(to, id));
    return lost.size > changedIn(lost).size;
  });
  const tested = ["manager", "time", ...(endsSharing ? (["fieldsV1"] as const) : [])] as const;
  const tests = (entries.length === 0 ? [] : managersOf(from)).flatMap((one, index) =>
    (isApplier(one) ? tested : []).map((field) => testOf(`/metadata/managedFields/${index}/${field}`, one[field])),
  );
  // The entries of other managers may have grown since the copy, so the undo keeps their fields. The effect is the same.
  const own: ManagedFieldsEntry = { manager: FIELD_MANAGER, operation: "Update", apiVersion: to.apiVersion };
  const kept = managersOf(to)
    .filter(({ operation, subresource }) => operation === "Update" && subresource !== "status")
    .reduce((all, one) => all.union(changedIn(fromFieldsV1(one.fieldsV1))), setOf(to, idOf(own)));
  entries.push({ ...own, fieldsType: "FieldsV1", fieldsV1: toFieldsV1(kept) });
  return { tests, operations: entries.map((value) => ({ op: "add", path: "/metadata/managedFields/-", value })) };
}

/** Tests that an object has exactly these managers of server-side apply, which the API server lists first. */
export function appliersAre(object: KubeObject): Operation[] {
  const all = managersOf(object);
  const appliers = all.filter(({ operation }) => operation === "Apply");
  if (appliers.length === all.length) return [testOf("/metadata/managedFields", all.length > 0 ? all : undefined)];
  return [
    ...appliers.map(({ fieldsV1 }, at) => testOf(`/metadata/managedFields/${at}/fieldsV1`, fieldsV1)),
    testOf(`/metadata/managedFields/${appliers.length}/operation`, "Update"),
  ];
}
