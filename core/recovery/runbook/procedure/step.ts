/** A recovery procedure as data. The runbook prints it with the user's addresses, and a rehearsal runs it in a lab. */
import type { BackupFile } from "../../../contract/backups/report.ts";
import type { ClusterProfile } from "../../../contract/rehearsal/state.ts";

/** In place of a host: the computer that has the backup file, SSH access to all hosts, and kubectl. */
export const WORKSTATION = "";

/** Commands for a root shell on one host. They may use what the preflight has defined there, but nothing of another action. */
export interface Action {
  readonly host: string;
  /** printed in place of the host, where the reader chooses it: "the survivor" */
  readonly role?: string;
  readonly commands: string;
}

export interface Step {
  /** The same for the user's cluster and for its lab, so that the lab's times can be printed in the runbook. */
  readonly id: string;
  readonly title: string;
  /** Markdown: why the step is needed */
  readonly why: string;
  /** run in this order */
  readonly actions: readonly Action[];
  /** The commands exit with 0 once the step has succeeded, and can be repeated. `expect` is Markdown. */
  readonly verify: { readonly expect: string; readonly actions: readonly Action[] };
  /** `text` is Markdown. */
  readonly backOut: { readonly text: string; readonly actions: readonly Action[] };
}

export interface BackupFacts {
  /** `name` is its path on the workstation */
  readonly file: BackupFile;
  readonly hasDigest: boolean;
  readonly revision: number;
  /** of the database, unpacked */
  readonly bytes: number;
  /** "NOSPACE", "CORRUPT": a restore brings them back */
  readonly alarms: readonly string[];
  readonly authEnabled: boolean;
  /** Some objects are encrypted at rest. */
  readonly encrypted: boolean;
}

/** What a lab has in place of the choices and the files of an operator who rebuilds lost hosts. The paths are plain. */
export interface StandIn {
  readonly hosts: readonly { readonly name: string; readonly address: string }[];
  readonly endpoint: string;
  readonly saved: string;
  /** a ClusterConfiguration for the lab */
  readonly configuration: string;
  readonly encryptionConfig: string | undefined;
}

export interface ProcedureInput {
  readonly profile: ClusterProfile;
  readonly backup: BackupFacts;
  /** the options of `backup rehearse` that led to the profile */
  readonly profileOptions: readonly string[];
  /** the example for the deleted-namespace scenario; "" if the backup has none */
  readonly namespace: string;
  /** only in a lab */
  readonly standIn?: StandIn;
}

export const NOTHING_TO_UNDO: Step["backOut"] = { text: "There is nothing to undo.", actions: [] };
export const CHECKS_ITSELF: Step["verify"] = { expect: "", actions: [] };
