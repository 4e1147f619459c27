/**
 * Converts Events between events.k8s.io and the core group, which differ only in field names (kubernetes
 * pkg/apis/events/v1). The core form is stored, so both groups serve the same objects.
 */
import type { KubeObject } from "../../schema/index.ts";
import type { JsonMap } from "../objects/kube-object.ts";

/** A type whose stored form differs from its served form. */
export interface StoredForm {
  toStored(object: KubeObject): KubeObject;
  fromStored(object: KubeObject): KubeObject;
}

/** [as served, as stored] */
const NAMES: readonly (readonly [string, string])[] = [
  ["regarding", "involvedObject"],
  ["note", "message"],
  ["reportingController", "reportingComponent"],
  ["deprecatedSource", "source"],
  ["deprecatedFirstTimestamp", "firstTimestamp"],
  ["deprecatedLastTimestamp", "lastTimestamp"],
  ["deprecatedCount", "count"],
];

function renamed(object: KubeObject, names: ReadonlyMap<string, string>, apiVersion: string): KubeObject {
  const made: JsonMap = {};
  for (const [name, value] of Object.entries(object)) made[names.get(name) ?? name] = value;
  return { ...made, apiVersion, kind: object.kind, metadata: object.metadata };
}

const out = new Map(NAMES);
const back = new Map(NAMES.map(([served, stored]) => [stored, served]));

export const EVENT_FORM: StoredForm = {
  toStored: (object) => renamed(object, out, "v1"),
  fromStored: (object) => renamed(object, back, "events.k8s.io/v1"),
};
