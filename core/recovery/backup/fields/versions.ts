/** The versions of one object since a revision, all in one version of the API, and what differs between them. */
import { type KubeObject, type Schema, schemaOfCrd } from "../../../kubernetes/schema/index.ts";
import { schemaOf } from "../../../kubernetes/schema/schema.ts";
import { at, isPlainObject, listAt, textAt } from "../../../kubernetes/server/objects/kube-object.ts";
import type { StoredRecord } from "../../etcd-files/index.ts";
import type { Backup } from "../backup.ts";
import { removeBookkeeping } from "../extract/clean.ts";
import type { ObjectStore, Reading } from "../objects/object-store.ts";
import { changedFields, type Field } from "./compare.ts";

const CONDITION_TAINTS =
  /^node\.kubernetes\.io\/(not-ready|unreachable|unschedulable|network-unavailable|\w+-pressure)$/;

/** undefined: the object did not exist */
export interface ObjectWrite {
  readonly revision: number;
  readonly before: KubeObject | undefined;
  readonly after: KubeObject | undefined;
}

export interface Versions {
  /** oldest first. Do not change their objects, which neighbors share. */
  readonly writes: readonly ObjectWrite[];
  readonly schema: Schema;
}

/** Without a conversion, a custom object is valid only against the schema of the version in which it is stored. */
export function readToApply(objects: ObjectStore, record: StoredRecord): Reading {
  const type = objects.resource(objects.layout.locate(record.key).resource);
  const stored = type?.origin === "custom" ? objects.readStored(record).object?.apiVersion : undefined;
  return objects.read(
    record,
    type?.apiVersions.find((served) => served === stored),
  );
}

/**
 * @param since the revision of a write of that key
 * @returns `problem` continues the sentence "<object> is ..."
 */
export function versionsSince(backup: Backup, key: string, since: number): Versions | { readonly problem: string } {
  const { objects, database } = backup;
  const records: StoredRecord[] = [];
  for (const record of database.records.history(key)) if (records.push(record) && record.revision < since) break;
  let newest: KubeObject | undefined;
  const read: (KubeObject | undefined)[] = [];
  for (const record of records) {
    const reading = record.deleted
      ? undefined
      : newest === undefined
        ? readToApply(objects, record)
        : objects.read(record, newest.apiVersion);
    if (reading !== undefined) {
      if (reading.object === undefined) return reading;
      newest ??= reading.object;
      const problem = flawOf(reading, newest.apiVersion);
      if (problem !== undefined) return { problem };
    }
    read.push(reading?.object);
  }
  if (newest === undefined) return { problem: "unknown, because it was last written before the history begins" };
  const writes = records.flatMap(({ revision }, index) =>
    revision < since ? [] : { revision, before: read[index + 1], after: read[index] },
  );
  return { writes: writes.reverse(), schema: schemaFor(objects, key, newest) };
}

function flawOf({ object, undecoded }: Reading & { object: KubeObject }, apiVersion: string): string | undefined {
  const missing = undecoded.find((field) => !/^status\b/.test(field));
  if (missing !== undefined) return `not wholly decodable: ${missing}`;
  if (object.apiVersion === apiVersion) return undefined;
  return `stored as ${object.apiVersion} and as ${apiVersion}, and only the cluster can convert between these`;
}

/** @returns the JSON schema of a custom object's version */
export function jsonSchemaFor(objects: ObjectStore, key: string, object: KubeObject): unknown {
  return jsonSchemaIn(objects.resource(objects.layout.locate(key).resource)?.definition, object);
}

export function jsonSchemaIn(definition: KubeObject | undefined, { apiVersion }: KubeObject): unknown {
  const version = listAt(definition, "spec.versions").find((one) => apiVersion.endsWith(`/${textAt(one, "name")}`));
  return at(version, "schema.openAPIV3Schema");
}

function schemaFor(objects: ObjectStore, key: string, object: KubeObject): Schema {
  const json = jsonSchemaFor(objects, key, object);
  return isPlainObject(json) ? schemaOfCrd(json) : (schemaOf(object.apiVersion, object.kind) ?? schemaOfCrd(undefined));
}

/** A copy without its status, and without the metadata that Kubernetes and kubectl keep for themselves. */
export function contentOf(object: KubeObject): KubeObject {
  const copy = { ...object, metadata: structuredClone({ ...object.metadata, managedFields: [] }) };
  removeBookkeeping(copy);
  if (copy.kind !== "Node" || copy.apiVersion !== "v1") return copy;
  // The node controller derives these from the node's conditions, and from spec.unschedulable.
  const taints = listAt(copy, "spec.taints").filter((taint) => !CONDITION_TAINTS.test(textAt(taint, "key")));
  return { ...copy, spec: { ...(object["spec"] as object), taints: taints.length > 0 ? taints : undefined } };
}

export function changedContent(before: KubeObject, after: KubeObject, schema: Schema): Field[] {
  return changedFields(contentOf(before), contentOf(after), schema);
}
