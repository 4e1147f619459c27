/** The plan of `quorum-lab backup undo`. Its field names are a public interface. It has no value of any Secret. */
import type { HistoryChange } from "./history.ts";
import type { BackupObjectName } from "./report.ts";

/** How many rows of the history the UI can undo at once. */
export const UNDO_REVISIONS_MAX = 1000;

/** What the script does to one object or key. */
export interface UndoStep extends BackupObjectName {
  /** replace: delete it and create it again, because a field is immutable */
  readonly action: "revert" | "create" | "delete" | "replace";
  /** the fields that it reverts, such as "spec.containers[name=web].image" */
  readonly fields: readonly string[];
  /** a unified diff from the state at the end of the history to the result */
  readonly diff: string;
}

/** Something that the script does only if the user chooses it. */
export interface UndoChoice extends BackupObjectName {
  /** for --force */
  readonly id: string;
  /**
   * conflict: a later write touched it. creation: undoing it deletes the object. destructive: it can destroy data.
   * immutable: the object must be deleted and created again. breaking: the result would be invalid, or would not work.
   */
  readonly kind: "conflict" | "creation" | "destructive" | "immutable" | "breaking";
  /** "" if it concerns the whole object */
  readonly field: string;
  /** why it needs a choice, and what choosing it costs; whole sentences */
  readonly reason: string;
  /** Of a conflict: before the change, after it, and at the end of the history. null: absent. */
  readonly values?: { readonly before: string | null; readonly after: string | null; readonly now: string | null };
  readonly chosen: boolean;
}

/** How many steps the script can take back. It deletes no Kubernetes object that it has created. */
export type TakesBack = "all" | "some" | "none";

export interface UndoPlan {
  /** the selected changes, without those that followed from them; oldest first */
  readonly changes: readonly HistoryChange[];
  /** in the order in which the script runs them */
  readonly steps: readonly UndoStep[];
  readonly choices: readonly UndoChoice[];
  /** what is not undone, and cannot be chosen */
  readonly leftAlone: readonly (BackupObjectName & { readonly reason: string })[];
  /** how many of those cannot be decrypted or decoded, or have an unknown value; they come first in `leftAlone` */
  readonly unreadable: number;
  /** what has been destroyed or will be, a few sentences each */
  readonly warnings: readonly string[];
  /** what else the user should know before applying it */
  readonly notes: readonly string[];
  /** the revisions that a warning or a note advises to undo too */
  readonly related: readonly number[];
  /** The script's file, and the lines for a POSIX shell that run it. null if there is no step. */
  readonly script: {
    readonly file: string;
    readonly dryRun: string;
    readonly apply: string;
    readonly takeBack: string;
    readonly takesBack: TakesBack;
  } | null;
}

/** As the command line and the UI name them. */
export const UNDO_ACTIONS = {
  revert: "Revert",
  create: "Create",
  delete: "Delete",
  replace: "Delete and create again",
} as const;
export const STEP_PRECONDITION = "A step changes only values that are still as in the copy.";
export const CHOICE_KINDS = {
  conflict: "Conflict",
  creation: "Creation",
  destructive: "Can destroy data",
  immutable: "Immutable",
  breaking: "Broken result",
} as const;
