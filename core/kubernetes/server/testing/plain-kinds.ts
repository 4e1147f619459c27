/**
 * Kinds without the type table: objects are plain JSON, with no defaulting or validation. For tests of the server's own
 * logic.
 */
import type { KubeObject } from "../../schema/index.ts";
import type { Kinds } from "../kinds.ts";
import { isPlainObject, type JsonMap } from "../objects/kube-object.ts";

function merge(original: unknown, patch: unknown): unknown {
  if (!isPlainObject(patch)) return patch;
  const result: JsonMap = isPlainObject(original) ? { ...original } : {};
  for (const [key, value] of Object.entries(patch)) {
    if (value === null) delete result[key];
    else result[key] = merge(result[key], value);
  }
  return result;
}

export const plainKinds: Kinds = {
  encodeStored: (object) => Buffer.from(JSON.stringify(object)),
  keepUnknownFields: (_stored, written) => written,
  decodeStored: (value) => JSON.parse(value.toString("utf8")) as KubeObject,
  decodeProtobuf: () => {
    throw new Error("no protobuf here");
  },
  encodeProtobuf: () => {
    throw new Error("no protobuf here");
  },
  encodeWatchEvent: () => {
    throw new Error("no protobuf here");
  },
  readObject: (json) => ({ object: json as KubeObject, unknown: [] }),
  applyDefaults: () => undefined,
  validate: () => [],
  validateUpdate: () => [],
  fieldErrorText: ({ field, detail }) => `${field}: ${detail}`,
  schemaOfCrd: () => ({}),
  strategicMerge: (_type, original, patch) => merge(original, patch) as JsonMap,
  jsonMerge: merge,
  jsonPatch: (original) => original,
  serverSideApply: (live, applied) => ({ object: merge(live ?? {}, applied) as KubeObject, conflicts: [] }),
  trackUpdate: () => [],
  openapiV2: () => Buffer.alloc(0),
  openapiV2Json: () => ({}),
  openapiV3: () => undefined,
  openapiV3Index: () => ({ paths: {} }),
};
