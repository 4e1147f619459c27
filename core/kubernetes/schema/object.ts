/**
 * Types that the schema and the server share: an API object as plain JSON, its errors, and an API resource. Names and
 * messages follow Kubernetes' apimachinery (meta/v1, util/validation/field).
 */

/** One entry of `metadata.managedFields`: a manager and the fields that it owns. */
export interface ManagedFieldsEntry {
  manager?: string;
  operation?: "Apply" | "Update";
  apiVersion?: string;
  /** RFC 3339, whole seconds */
  time?: string;
  fieldsType?: "FieldsV1";
  /** a set of paths, as `{"f:spec":{"f:replicas":{}}}` */
  fieldsV1?: Record<string, unknown>;
  subresource?: string;
}

export interface OwnerReference {
  apiVersion: string;
  kind: string;
  name: string;
  uid: string;
  controller?: boolean;
  blockOwnerDeletion?: boolean;
}

export interface ObjectMeta {
  name?: string;
  generateName?: string;
  namespace?: string;
  uid?: string;
  resourceVersion?: string;
  generation?: number;
  creationTimestamp?: string | null;
  deletionTimestamp?: string;
  deletionGracePeriodSeconds?: number;
  labels?: Record<string, string>;
  annotations?: Record<string, string>;
  ownerReferences?: OwnerReference[];
  finalizers?: string[];
  managedFields?: ManagedFieldsEntry[];
  [field: string]: unknown;
}

/** Any API object in its JSON form. */
export interface KubeObject {
  apiVersion: string;
  kind: string;
  metadata: ObjectMeta;
  [field: string]: unknown;
}

export type FieldErrorType =
  | "FieldValueRequired"
  | "FieldValueInvalid"
  | "FieldValueNotSupported"
  | "FieldValueDuplicate"
  | "FieldValueForbidden"
  | "FieldValueTooLong"
  | "FieldValueTooMany"
  | "FieldValueTypeInvalid"
  | "FieldValueNotFound";

/** One validation error; `type` is the `reason` of a Status cause. */
export interface FieldError {
  /** path such as `spec.containers[0].name` */
  readonly field: string;
  readonly type: FieldErrorType;
  readonly detail: string;
  /** the invalid value; undefined if Kubernetes does not print it */
  readonly value?: unknown;
}

/**
 * Bytes or JSON that do not decode as their declared type. `offset` counts bytes from the start of the value (0 for
 * JSON).
 */
export class DecodeError extends Error {
  override readonly name = "DecodeError";
  readonly code = "kube/decode";
  constructor(
    readonly offset: number,
    readonly expected: string,
    readonly found: string,
    /** path of the field being read, "" at the top */
    readonly path = "",
  ) {
    super(`${path === "" ? "" : `${path}: `}byte ${offset}: expected ${expected}, found ${found}`);
  }
}

/** A subresource such as `status` or `log`. `kind` is set if its requests use a different kind than the object. */
export interface Subresource {
  readonly name:
    | "status"
    | "scale"
    | "log"
    | "exec"
    | "eviction"
    | "binding"
    | "approval"
    | "attach"
    | "portforward"
    | "proxy"
    | "ephemeralcontainers"
    | "token"
    | "finalize";
  readonly group?: string;
  readonly version?: string;
  readonly kind: string;
  readonly verbs: readonly string[];
}

/** A resource's discovery entry and storage location. */
export interface ResourceType {
  /** "" for the core group */
  readonly group: string;
  readonly version: string;
  readonly kind: string;
  readonly listKind: string;
  readonly plural: string;
  readonly singular: string;
  readonly shortNames: readonly string[];
  readonly categories: readonly string[];
  readonly namespaced: boolean;
  /**
   * below `/registry/`: "deployments", "services/specs", "minions"; "" for resources that are never stored (reviews)
   */
  readonly storagePrefix: string;
  readonly verbs: readonly string[];
  readonly subresources: readonly Subresource[];
}

/** A JSON body that does not match its type, with the message of Go's decoder. */
export class ShapeError extends Error {
  override readonly name = "ShapeError";
  readonly code = "kube/shape";
  constructor(
    message: string,
    /** such as `spec.replicas`; undefined if the value has the right type but is invalid */
    readonly field?: string,
    /** a schema type name, such as "string" or "map" */
    readonly expected?: string,
    readonly value?: unknown,
  ) {
    super(message);
  }
}

/** A patch that cannot be applied; `status` is the HTTP code that Kubernetes returns. */
export class PatchError extends Error {
  override readonly name = "PatchError";
  readonly code = "kube/patch";
  constructor(
    message: string,
    readonly status: 400 | 422 = 400,
  ) {
    super(message);
  }
}

/** The annotation of a mirror pod, which represents a kubelet's static pod. */
export const MIRROR = "kubernetes.io/config.mirror";

/** The labels by which a Job selects its pods. */
export function jobLabels(name: string, uid: string): Record<string, string> {
  return {
    "controller-uid": uid,
    "job-name": name,
    "batch.kubernetes.io/controller-uid": uid,
    "batch.kubernetes.io/job-name": name,
  };
}
