/** The request type and helpers for the comparison of our API server with the upstream one. */
import { RESOURCES } from "../../../core/kubernetes/schema/index.ts";
import { groupVersion } from "../../../core/kubernetes/server/served-type.ts";

/** A request that two API servers are to answer alike. */
export interface ApiRequest {
  readonly method: "GET" | "POST" | "PUT" | "PATCH" | "DELETE";
  readonly path: string;
  /** text as it is, anything else as JSON */
  readonly body?: unknown;
  /** of the body; JSON where it is not said */
  readonly type?: string;
  readonly accept?: string;
  /** why the answers are not alike; they must not be, or this is to go */
  readonly except?: string;
}

/** What files hold and kubectl applies. */
export interface Manifest {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: { readonly name: string; readonly namespace?: string };
  readonly [field: string]: unknown;
}

export const MERGE = "application/merge-patch+json";
export const STRATEGIC = "application/strategic-merge-patch+json";
export const OPERATIONS = "application/json-patch+json";
export const APPLY = "application/apply-patch+yaml";

/** Where objects of its kind are made; a type that a definition adds is in namespaces, with a plain plural. */
export function collectionPathOf({ apiVersion, kind, metadata }: Manifest): string {
  const type = RESOURCES.find((one) => one.kind === kind && apiVersion === groupVersion(one));
  const version = apiVersion === "v1" ? "/api/v1" : `/apis/${apiVersion}`;
  return `${version}${type?.namespaced === false ? "" : `/namespaces/${metadata.namespace ?? "default"}`}/${type?.plural ?? `${kind.toLowerCase()}s`}`;
}
