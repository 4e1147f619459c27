/** Owners, dependents and deletions of Kubernetes objects, from the metadata in etcd and the traced writes. */
import type { DeletionStep } from "../../base/probe/apiserver-channel.ts";

export interface ObjectLink {
  /** base64; "" if the object is not stored */
  readonly key: string;
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
}

export interface Blocker extends ObjectLink {
  readonly finalizers: readonly string[];
}

/** One reason why an object that is due for deletion still exists. */
export type Wait =
  /** `blockers`: the first of the `count` objects for which a built-in finalizer waits */
  | {
      readonly on: "finalizer";
      readonly finalizer: string;
      readonly blockers: readonly Blocker[];
      readonly count: number;
    }
  /** `until`: the end of the grace period, in wall ms */
  | {
      readonly on: "kubelet";
      readonly node: string;
      readonly nodeState: "ready" | "not-ready" | "missing" | "unchecked";
      readonly until: number;
    }
  | { readonly on: "api-service"; readonly service: ObjectLink; readonly message: string }
  /** a condition of a namespace that is true */
  | { readonly on: "condition"; readonly type: string; readonly message: string }
  /** all its owners are gone */
  | { readonly on: "garbage-collector" };

/** What a search for related objects could not check. */
export interface Coverage {
  /** there are more objects than were read */
  readonly partial: boolean;
  /** number of encrypted or undecodable objects */
  readonly unreadable: number;
}

export interface OwnerRow extends ObjectLink {
  readonly depth: number;
  /** "replaced": an owner whose name now belongs to another UID. "unchecked": an owner that could not be read */
  readonly state: "live" | "terminating" | "missing" | "replaced" | "unchecked";
  readonly finalizers: readonly string[];
  /** its reference to the row's parent has blockOwnerDeletion */
  readonly blocksOwner: boolean;
  /** it has an earlier row, because of a second owner or a cycle */
  readonly repeated: boolean;
}

export interface ObjectRelations {
  /** the object's owners above it and its dependents below it, each parent before its children */
  readonly rows: readonly OwnerRow[];
  /** rows were omitted */
  readonly more: boolean;
  readonly waits: readonly Wait[];
  readonly coverage: Coverage;
}

export interface TracedStep extends DeletionStep {
  /** kubectl's command, or else the client's user agent name */
  readonly by: string;
  /** the traced command made this write */
  readonly own: boolean;
}

export interface DeletionRow extends ObjectLink {
  readonly depth: number;
  readonly state: DeletionStep["state"];
  readonly steps: readonly TracedStep[];
  readonly waits: readonly Wait[];
}

export interface DeletionTree {
  /** each parent before its children; empty if the command took no part in a deletion */
  readonly rows: readonly DeletionRow[];
  readonly more: boolean;
  /** null if etcd could not be read, so that only the traced writes are known */
  readonly coverage: Coverage | null;
}

/** What a CustomResourceDefinition defines, in its storage version. */
export interface DefinitionSummary {
  readonly kind: string;
  readonly namespaced: boolean;
  /** the key prefix of its objects below the root: example.com/widgets */
  readonly resource: string;
  readonly versions: readonly { readonly name: string; readonly served: boolean; readonly storage: boolean }[];
  readonly established: boolean;
  readonly fields: readonly {
    readonly path: string;
    readonly type: string;
    readonly required: boolean;
    /** such as "default: 1", or a CEL rule */
    readonly rules: readonly string[];
  }[];
  readonly moreFields: boolean;
}
