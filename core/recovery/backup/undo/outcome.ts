/** What becomes of one object. The plan describes it, and the script does it. */
import type { BackupObjectName } from "../../../contract/backups.ts";
import type { KubeObject, Schema } from "../../../kubernetes/schema/index.ts";
import type { Field } from "../fields/compare.ts";
import type { FieldPath } from "../fields/path.ts";

interface OfObject {
  readonly name: BackupObjectName;
}

export interface Update extends OfObject {
  readonly action: "revert" | "replace";
  /** at the end of the history */
  readonly now: KubeObject;
  readonly target: KubeObject;
  readonly schema: Schema | undefined;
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
}

/** A volume is still reserved for a deleted claim. The new claim of that name can bind it once it lacks the old UID. */
export interface Release extends OfObject {
  readonly action: "release";
  readonly now: KubeObject;
}

export type Outcome = Update | Creation | Deletion | Release;
