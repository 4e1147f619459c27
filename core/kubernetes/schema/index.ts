/**
 * The Kubernetes object model: resources, encoding, defaults, validation, patches, schemas and field ownership. These
 * are pure functions over plain JSON, all driven by one type table (table/*.ts).
 */
export * from "./object.ts";
export { readObject } from "./body.ts";
export { applyDefaults } from "./defaults.ts";
export { goSource, goText } from "./go-text.ts";
export { jsonMerge, jsonPatch } from "./json-patches.ts";
export { openapiV2, openapiV2Json, openapiV3, openapiV3Index } from "./openapi.ts";
export { serverSideApply, trackUpdate, type ApplyConflict } from "./ownership.ts";
export { parseQuantity, printQuantity, type Quantity } from "./quantity.ts";
export { RESOURCES } from "./resources.ts";
export { schemaOfCrd, type Schema } from "./schema.ts";
export {
  decodeProtobuf,
  decodeStored,
  encodeProtobuf,
  encodeStored,
  encodeWatchEvent,
  keepUnknownFields,
  protobufType,
  unknownFields,
} from "./stored.ts";
export { strategicMerge } from "./strategic-merge.ts";
export { yamlText } from "./yaml-text.ts";
export { fieldErrorText, validate, validateNamespace, validateUpdate } from "./rules/index.ts";
