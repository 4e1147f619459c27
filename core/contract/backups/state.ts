/** What the Your cluster view shows of an open backup, and how it opens a backup. */
import type { BackupObjectName, BackupProgress, ExtractReport } from "./report.ts";

export interface OpenBackup {
  readonly id: string;
  /** the file's name, without its directory */
  readonly name: string;
  readonly state: "opening" | "ready" | "failed";
  /** of the opening, or of a long command; null when idle */
  readonly progress: BackupProgress | null;
  /** why it failed, or what the file is instead of an etcd backup */
  readonly error: string;
  readonly hasEncryptionConfig: boolean;
  readonly hasToken: boolean;
  /** the ID of the open backup that has the values from before this one's WAL */
  readonly olderSnapshot: string | null;
}

export interface BackupRow extends BackupObjectName {
  /** of its last value */
  readonly revision: number;
  /** null: that value is in none of the inputs */
  readonly bytes: number | null;
  /** the revision of its deletion; 0 if it exists */
  readonly deletedAt: number;
}

export interface BackupObjectDetail {
  /** newest first */
  readonly history: readonly {
    readonly revision: number;
    readonly deleted: boolean;
    /** null: the value is in none of the inputs */
    readonly bytes: number | null;
  }[];
  /** the revision that is shown */
  readonly revision: number;
  /** YAML; for a key that is not an object, its text or a hex dump; "" if it cannot be read */
  readonly text: string;
  /** whether `text` has secret values masked */
  readonly masked: boolean;
  /** why it cannot be read, or which fields could not be decoded */
  readonly problems: readonly string[];
}

export interface BackupExport extends Omit<ExtractReport, "yaml"> {
  /** a script of `etcdctl` commands, if no Kubernetes object is selected */
  readonly format: "yaml" | "script";
  readonly text: string;
}

export interface HelmReleaseName {
  readonly namespace: string;
  readonly name: string;
}

/** The backup's ID once the backend has begun to open it, or why it was refused. */
export type BackupOpening = { readonly id: string } | { readonly error: string };

/**
 * In a browser, a backup is the body of `POST /backups?name=NAME&modified=MS`, with the UI's token as a bearer token.
 * The response is a `BackupOpening`.
 */
export const BACKUP_UPLOAD_PATH = "/backups";
/**
 * `POST /backups/check?bytes=N` has no body, and returns 204 or the error with which that upload would be refused. A
 * browser does not reliably show a response that arrives while it is still sending.
 */
export const BACKUP_UPLOAD_CHECK_PATH = "/backups/check";

/** What the desktop app's preload script exposes as `window.quorumLabFiles`. */
export interface AppFilesLink<PickedFile> {
  /** Opens a file or directory that the user picked or dropped, in place. */
  openBackup(file: PickedFile): Promise<BackupOpening>;
  /** Adds one to the diagnosis, in place. A file from a directory picker adds the directory that was picked. */
  addToDiagnosis(file: PickedFile): Promise<{ readonly error?: string }>;
  /** The path of a saved lab that the user picked or dropped; "" if it is not a file on disk. */
  pathOf(file: PickedFile): string;
  /** @param ticket from `backups.diagnosis.download` */
  saveSalvaged(ticket: string): Promise<{ readonly saved: boolean } | { readonly error: string }>;
}
