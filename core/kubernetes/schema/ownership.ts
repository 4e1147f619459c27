/**
 * Field ownership in `metadata.managedFields`: server-side apply, and tracking for all other writes. It follows
 * apimachinery's managedfields and structured-merge-diff: an applier owns the fields it applied; fields that it stops
 * applying are removed unless another manager owns them; changing a field that another manager owns is a conflict.
 */
import { isDeepStrictEqual } from "node:util";
import {
  byPath,
  child,
  FieldSet,
  fieldsIn,
  fromFieldsV1,
  isValidStep,
  printPath,
  stepsOf,
  stepTo,
  toFieldsV1,
  valueAt,
} from "./field-set.ts";
import type { KubeObject, ManagedFieldsEntry } from "./object.ts";
import { isPlainObject } from "../../base/proto/plain-object.ts";
import { complete } from "./read.ts";
import { schemaOf, type Schema } from "./schema.ts";

type Json = Record<string, unknown>;

export interface ApplyConflict {
  readonly owner: ManagedFieldsEntry;
  /** `.spec.replicas` */
  readonly field: string;
}

/** The manager that owns the existing fields when an untracked object is first applied. */
const BEFORE_FIRST_APPLY = "before-first-apply";

interface Owner {
  readonly entry: ManagedFieldsEntry;
  set: FieldSet;
}

/** The server sets these fields, so no manager owns them. */
const SERVER_OWNED = [
  "f:apiVersion",
  "f:kind",
  ...[
    "name",
    "namespace",
    "creationTimestamp",
    "deletionTimestamp",
    "selfLink",
    "uid",
    "resourceVersion",
    "generation",
    "managedFields",
    "clusterName",
  ].map((name) => `f:metadata\u0001f:${name}`),
];

function ownable(set: FieldSet, { kind }: KubeObject): FieldSet {
  // the spec of a CSR is immutable
  const fixed = kind === "CertificateSigningRequest" ? [...SERVER_OWNED, "f:spec"] : SERVER_OWNED;
  return set.filter(
    (path) => path !== "f:metadata" && !fixed.some((owned) => path === owned || path.startsWith(`${owned}\u0001`)),
  );
}

function ownersOf(object: KubeObject | undefined): Owner[] {
  return (object?.metadata.managedFields ?? []).map((entry) => ({ entry, set: fromFieldsV1(entry.fieldsV1) }));
}

/** An update may replace the managers. Like Kubernetes, this ignores a list that is empty or invalid. */
function submittedOwners(object: KubeObject): Owner[] | undefined {
  const { managedFields } = object.metadata;
  const isValid = (entry: unknown): boolean =>
    isPlainObject(entry) &&
    (entry["operation"] === "Apply" || entry["operation"] === "Update") &&
    entry["fieldsType"] === "FieldsV1" &&
    Boolean(entry["apiVersion"]);
  if (!Array.isArray(managedFields) || managedFields.length === 0 || !managedFields.every(isValid)) return undefined;
  // A later entry replaces an earlier entry of the same manager.
  const owners = ownersOf(object).filter(
    ({ entry: { manager = "", operation = "", subresource = "", apiVersion = "" } }, at) =>
      managedFields.slice(at + 1).every((later) => !isThe(later, manager, operation, subresource, apiVersion)),
  );
  return owners.every(({ set }) => [...set.paths].flatMap(stepsOf).every(isValidStep)) ? owners : undefined;
}

function isThe(
  entry: ManagedFieldsEntry,
  manager: string,
  operation: string,
  subresource: string,
  apiVersion: string,
): boolean {
  return (
    entry.manager === manager &&
    entry.operation === operation &&
    (entry.subresource ?? "") === subresource &&
    (operation === "Apply" || entry.apiVersion === apiVersion)
  );
}

function entryOf(
  manager: string,
  operation: "Update" | "Apply",
  apiVersion: string,
  time: string | undefined,
  subresource: string,
): ManagedFieldsEntry {
  return {
    manager,
    operation,
    apiVersion,
    ...(time === undefined ? {} : { time }),
    fieldsType: "FieldsV1",
    fieldsV1: {},
    ...(subresource === "" ? {} : { subresource }),
  };
}

/** Appliers first, then updaters, each by time, as Kubernetes lists them. */
function entries(owners: readonly Owner[]): ManagedFieldsEntry[] {
  return owners
    .filter((owner) => owner.set.size > 0)
    .map((owner) => ({ ...owner.entry, fieldsV1: toFieldsV1(owner.set) }))
    .sort((a, b) => {
      if (a.operation !== b.operation) return a.operation === "Apply" ? -1 : 1;
      if (a.time !== b.time) return (a.time ?? "") < (b.time ?? "") ? -1 : 1;
      return (a.manager ?? "") < (b.manager ?? "") ? -1 : 1;
    });
}

/**
 * The paths whose values differ between the two objects. A container counts as changed only if it was added or removed.
 */
function changed(
  before: KubeObject | undefined,
  after: KubeObject,
  schema: Schema | undefined,
): { now: FieldSet; gone: FieldSet } {
  // Kubernetes compares a new object with an empty one of its type, which already has the fields without omitempty
  const base =
    before ?? (schema?.kind === "object" && schema.message !== undefined ? complete(schema.message, {}) : {});
  const old = fieldsIn(base, schema, true);
  const all = fieldsIn(after, schema, true);
  const containers = all.containers();
  const now = all.filter((path) => {
    if (!old.has(path)) return true;
    if (containers.has(path)) return false;
    const steps = stepsOf(path);
    return !isDeepStrictEqual(valueAt(after, schema, steps), valueAt(base, schema, steps));
  });
  return { now: ownable(now, after), gone: old.minus(all) };
}

/** The managedFields that `after` must carry when `manager` turned `before` (undefined: created) into it. */
export function trackUpdate(
  before: KubeObject | undefined,
  after: KubeObject,
  manager: string,
  operation: "Update" | "Apply",
  subresource: string,
  now: string | undefined,
  schema: Schema | undefined = schemaOf(after.apiVersion, after.kind),
): ManagedFieldsEntry[] {
  const owners = (before !== undefined && subresource === "" ? submittedOwners(after) : undefined) ?? ownersOf(before);
  // an object without managedFields is not tracked until it is applied (managedfields, skipNonAppliedManager)
  if (before !== undefined && owners.length === 0) return [];
  const change = changed(before, after, schema);
  let mine = owners.find((owner) => isThe(owner.entry, manager, operation, subresource, after.apiVersion));
  for (const owner of owners) {
    owner.set = owner.set.minus(change.gone);
    if (owner !== mine) owner.set = owner.set.minus(change.now);
  }
  if (change.now.size > 0) {
    const entry = entryOf(manager, operation, after.apiVersion, now, subresource);
    if (mine === undefined) owners.push((mine = { entry, set: new FieldSet() }));
    else owners[owners.indexOf(mine)] = mine = { entry, set: mine.set };
    mine.set = mine.set.union(change.now);
  } else if (mine !== undefined && change.gone.size > 0) {
    owners[owners.indexOf(mine)] = {
      entry: { ...mine.entry, ...(now === undefined ? {} : { time: now }) },
      set: mine.set,
    };
  }
  return entries(owners);
}

/** Merges the applied value into the live one. Keyed lists and sets merge by element, in the applied order. */
function overlay(live: unknown, applied: unknown, schema: Schema | undefined): unknown {
  if (applied === undefined) return live;
  if (
    isPlainObject(applied) &&
    isPlainObject(live) &&
    (schema?.kind === "object" || schema?.kind === "map" || schema?.kind === "any")
  ) {
    if ((schema.kind === "object" || schema.kind === "map") && schema.atomic) return applied;
    const result: Json = { ...live };
    for (const [name, value] of Object.entries(applied)) {
      const inner = schema.kind === "object" ? schema.field(name) : schema.kind === "map" ? schema.element() : schema;
      result[name] = overlay(live[name], value, inner);
    }
    return result;
  }
  if (Array.isArray(applied) && Array.isArray(live) && schema?.kind === "list" && schema.list !== "atomic") {
    return overlayList(live as unknown[], applied as unknown[], schema);
  }
  return applied;
}

/** Keeps both orders where they agree; otherwise the applied order wins. Elements in only one list are interleaved. */
function overlayList(
  live: readonly unknown[],
  applied: readonly unknown[],
  schema: Schema & { kind: "list" },
): unknown[] {
  const there = live.map((one) => stepTo(one, schema));
  const wanted = applied.map((one) => stepTo(one, schema));
  const result: unknown[] = [];
  const taken = new Set<unknown>();
  let left = 0;
  let right = 0;
  while (left < live.length || right < applied.length) {
    if (left < live.length && (taken.has(there[left]) || !wanted.includes(there[left]))) {
      if (!taken.has(there[left])) result.push(live[left]);
      left++;
    } else {
      const at = there.indexOf(wanted[right]);
      result.push(
        at < 0 || schema.list === "set" ? applied[right] : overlay(live[at], applied[right], schema.element()),
      );
      taken.add(wanted[right]);
      right++;
    }
  }
  return result;
}

/** Removes a path from a plain value, in place. Containers that become empty are kept only if a manager owns them. */
function removeAt(value: unknown, schema: Schema | undefined, steps: readonly string[]): void {
  const last = steps.at(-1);
  if (last === undefined) return;
  let at = value;
  let node = schema;
  for (const step of steps.slice(0, -1)) {
    const found = child(at, node, step);
    if (found === undefined) return;
    at = found.value;
    node = found.schema;
  }
  const found = child(at, node, last);
  if (found === undefined) return;
  if (Array.isArray(at) && typeof found.key === "number") at.splice(found.key, 1);
  else if (isPlainObject(at)) delete at[found.key];
}

/**
 * Server-side apply. With conflicts (and no `force`) the object is `live`, unchanged. Otherwise the object carries its
 * new managedFields.
 * @param live undefined: the object is created
 * @param now RFC 3339
 */
export function serverSideApply(
  live: KubeObject | undefined,
  applied: KubeObject,
  manager: string,
  force: boolean,
  now: string,
  options: { schema?: Schema; subresource?: string } = {},
): { object: KubeObject; conflicts: ApplyConflict[] } {
  const schema = options.schema ?? schemaOf(applied.apiVersion, applied.kind);
  const subresource = options.subresource ?? "";
  const { managedFields: _, ...metadata } = applied.metadata;
  const wish: KubeObject = { ...applied, metadata };
  const tracked = live === undefined || (live.metadata.managedFields ?? []).length > 0;
  const owners = ownersOf(
    tracked
      ? live
      : {
          ...live,
          metadata: {
            ...live.metadata,
            managedFields: trackUpdate(undefined, live, BEFORE_FIRST_APPLY, "Update", "", now, schema),
          },
        },
  );
  const mine = owners.find((owner) => isThe(owner.entry, manager, "Apply", subresource, applied.apiVersion));
  const wanted = ownable(fieldsIn(wish, schema, false), applied);
  const leaves = wanted.minus(wanted.containers());
  const object = structuredClone(overlay(live, wish, schema)) as KubeObject;
  // compare with the merged result: `strategy: {}` does not change an existing strategy
  const differing = leaves.filter((path) => {
    const steps = stepsOf(path);
    return !isDeepStrictEqual(valueAt(live, schema, steps), valueAt(object, schema, steps));
  });
  const conflicts: ApplyConflict[] = [];
  for (const owner of owners) {
    if (owner === mine) continue;
    for (const path of [...owner.set.within(differing).paths].sort(byPath))
      conflicts.push({ owner: owner.entry, field: printPath(path) });
  }
  if (conflicts.length > 0 && !force && live !== undefined) return { object: live, conflicts };

  const dropped = mine === undefined ? new FieldSet() : mine.set.minus(wanted);
  const others = owners.filter((owner) => owner !== mine);
  const longestFirst = [...dropped.paths].sort((a, b) => stepsOf(b).length - stepsOf(a).length);
  // a field stays if another manager owns it, or if any manager owns a field inside it
  const kept = [wanted.containers(), ...others.flatMap(({ set }) => [set, set.containers()])];
  for (const path of longestFirst) if (!kept.some((set) => set.has(path))) removeAt(object, schema, stepsOf(path));
  const all = fieldsIn(object, schema, true);
  for (const owner of others) owner.set = owner.set.minus(differing).within(all);
  // the timestamp is that of the last change, and gaining ownership is not a change
  const entry = entryOf(
    manager,
    "Apply",
    applied.apiVersion,
    isDeepStrictEqual(object, live) ? mine?.entry.time : now,
    subresource,
  );
  object.metadata = { ...object.metadata, managedFields: entries([...others, { entry, set: wanted }]) };
  return { object, conflicts: [] };
}
