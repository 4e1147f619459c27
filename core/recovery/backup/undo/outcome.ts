/** What becomes of one object. The plan describes it, and the script does it. */
import type { BackupObjectName } from "../../../contract/backups/report.ts";
import type { KubeObject, Schema } from "../../../kubernetes/schema/index.ts";
import type { Field } from "../fields/compare.ts";
import type { FieldPath } from "../fields/path.ts";
import type { Offer } from "./draft.ts";
import type { Revert } from "./revert.ts";

interface OfObject {
  readonly name: BackupObjectName;
  /** what the script checks in the cluster before this step */
  readonly guards?: readonly Guard[];
}

export type Guard =
  | { readonly kind: "exists"; readonly name: BackupObjectName; readonly apiVersion: string }
  /** No workload refers to the object. */
  | { readonly kind: "unused" }
  /** No workload has a variable from these keys. */
  | { readonly kind: "unused keys"; readonly keys: readonly string[] }
  /** Helm has written none but these versions of a release's records. */
  | { readonly kind: "release"; readonly release: string; readonly records: readonly KubeObject[] };

export interface Update extends OfObject {
  readonly action: "revert" | "replace";
  /** at the end of the history */
  readonly now: KubeObject;
  readonly target: KubeObject;
  readonly schema: Schema;
  /** the writes that it takes out, from the newest to the oldest */
  readonly reverts: readonly Revert[];
}

/** After all decisions. The managers of its target are those that the script restores. */
export interface FinalUpdate extends Update {
  readonly fields: readonly Field[];
  /** further fields that must not have changed */
  readonly safeguards: readonly FieldPath[];
}

export interface Creation extends OfObject {
  readonly action: "create";
  /** as it was stored */
  readonly target: KubeObject;
  /** Another object needs it, so any object of that name will do. */
  readonly isDependency?: boolean;
}

export interface Deletion extends OfObject {
  readonly action: "delete";
  readonly now: KubeObject;
  /** It is made once the result of the other steps shows what still uses the object. */
  readonly offer?: Offer;
}

/** A volume is still reserved for a deleted claim. The new claim of that name can bind it once it lacks the old UID. */
export interface Release extends OfObject {
  readonly action: "release";
  readonly now: KubeObject;
}

/** What the selected changes call for, before the result is checked. */
export type Proposal = Update | Creation | Deletion | Release;
export type Outcome = FinalUpdate | Creation | Deletion | Release;
