/** The request type and helpers for the comparison of our API server with the upstream one. */
import { RESOURCES } from "../../../core/kubernetes/schema/index.ts";
import { groupVersion } from "../../../core/kubernetes/server/served-type.ts";

/** A request to which both API servers must respond alike. */
export interface ApiRequest {
  readonly method: "GET" | "POST" | "PUT" | "PATCH" | "DELETE";
  readonly path: string;
  /** a string is sent unchanged, anything else as JSON */
  readonly body?: unknown;
  /** the body's content type; defaults to JSON */
  readonly type?: string;
  readonly accept?: string;
  readonly headers?: Readonly<Record<string, string>>;
  /** sent without the administrator's certificate */
  readonly anonymous?: boolean;
  /** why the responses differ; if they stop differing, the test fails until this is removed */
  readonly except?: string;
}

/** An object as written in a manifest file. */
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

/** The collection path for the object's kind. Custom resources are assumed to be namespaced, with a regular plural. */
export function collectionPathOf({ apiVersion, kind, metadata }: Manifest): string {
  const type = RESOURCES.find((one) => one.kind === kind && apiVersion === groupVersion(one));
  const version = apiVersion === "v1" ? "/api/v1" : `/apis/${apiVersion}`;
  return `${version}${type?.namespaced === false ? "" : `/namespaces/${metadata.namespace ?? "default"}`}/${type?.plural ?? `${kind.toLowerCase()}s`}`;
}
