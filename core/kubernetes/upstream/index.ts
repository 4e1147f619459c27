/** Reads what a real API server has stored, of any built-in kind and version. */
export { type ClusterApis, clusterApis } from "./cluster-apis.ts";
export type { FieldFilter } from "./compiled/decoder.ts";
export { decompress, isCompressed } from "./compression.ts";
export { asServed, servedVersions } from "./conversion/index.ts";
export { type DecodedValue, decodeUpstream } from "./decode.ts";
export { type UpstreamResource, upstreamResources } from "./resources.ts";
