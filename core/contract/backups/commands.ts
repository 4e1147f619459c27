/**
 * The commands of the Your cluster view. They are replies only: nothing about a backup enters the lab's stream of
 * changes, so nothing is recorded. The view polls `backups.list` while work is in progress.
 */
import type { TimelineOverview, TimelineRow, TimelineSearch } from "./timeline.ts";
import type { UndoPlan } from "./undo.ts";
import type {
  BackupChange,
  BackupObjectName,
  BackupProgress,
  CheckReport,
  DiffReport,
  ExtractReport,
  ExtractSelection,
  SizeReport,
} from "./report.ts";
import type { DiagnosisCommands, DiagnosisStatus } from "../diagnosis/commands.ts";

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

export interface BackupSearch {
  /** words that must all occur in the resource, namespace or name, in any case */
  readonly text: string;
  /** the name of an entry of `SizeReport.kinds`; "" for all */
  readonly kind: string;
  /** the name of an entry of that kind's `namespaces`; null for all */
  readonly namespace: string | null;
  readonly show: "all" | "existing" | "deleted";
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

interface Page {
  readonly from: number;
  readonly limit: number;
}

/** What `extract` selects, all matches of a search, or the keys that one revision deleted. */
export type BackupSelection =
  | ExtractSelection
  | { readonly prefixes: readonly string[] }
  | { readonly search: BackupSearch }
  | { readonly deletedAt: number };

/** As the options of `extract`. */
interface ExportOptions {
  /** Without it, Secrets are left out and listed as such. */
  readonly secrets: boolean;
  readonly owned?: boolean | undefined;
  readonly revision?: number | undefined;
  /** the name of the YAML file in the commands; nothing is written */
  readonly file?: string | undefined;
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

export interface BackupCommands extends DiagnosisCommands {
  /** The backups that are open in the app, oldest first. They outlast a reload and a switch to another lab. */
  "backups.list": {
    args: Record<string, never>;
    reply: { backups: readonly OpenBackup[]; diagnosis: DiagnosisStatus };
  };
  /** Cancels its opening or closes it, and removes any temporary copy. */
  "backups.close": { args: { id: string }; reply: null };
  /** Cancels its long commands, which then fail with the code "canceled". */
  "backups.cancel": { args: { id: string }; reply: null };
  /** Sets the content of an EncryptionConfiguration or of a K3s or RKE2 token file, in memory only. null: unchanged. */
  "backups.unlock": { args: { id: string; encryptionConfig: string | null; token: string | null }; reply: null };
  "backups.check": { args: { id: string }; reply: { report: CheckReport } };
  /** `report` is of the database. `contents` groups the keys that can be searched, if a WAL adds to them. */
  "backups.size": { args: { id: string }; reply: { report: SizeReport; contents: SizeReport | null } };
  /** Searches all keys. Rows are sorted by resource, namespace and name. */
  "backups.search": {
    args: { id: string; search: BackupSearch } & Page;
    reply: { rows: readonly BackupRow[]; total: number };
  };
  /** Revision 0: its last value. `reveal` shows the values of a Secret. */
  "backups.object": {
    args: { id: string; key: string; revision: number; reveal: boolean };
    reply: { detail: BackupObjectDetail };
  };
  "backups.timeline": { args: { id: string; search: TimelineSearch }; reply: { overview: TimelineOverview } };
  /** Newest first. `expanded` has the IDs of the rows whose cascades are listed too. */
  "backups.changes": {
    args: { id: string; search: TimelineSearch; expanded: readonly number[] } & Page;
    reply: { rows: readonly TimelineRow[]; total: number };
  };
  /** A unified diff of one change, with secret values masked. */
  "backups.diffChange": { args: { id: string; key: string; revision: number }; reply: { diff: string } };
  /** Plans the undo of one row. `force` has the IDs of choices. Only `script` has the values of Secrets. */
  "backups.undo": {
    args: { id: string; revision: number; force: readonly string[] };
    reply: { plan: UndoPlan; script: string };
  };
  /** Takes the values that a data directory lacks from another open backup, until that is closed. null: from none. */
  "backups.useOlder": { args: { id: string; older: string | null }; reply: null };
  /** Includes uninstalled releases that are still in the history. */
  "backups.helmReleases": { args: { id: string }; reply: { releases: readonly HelmReleaseName[] } };
  "backups.extract": {
    args: { id: string; selection: BackupSelection } & ExportOptions;
    reply: { report: BackupExport };
  };
  /** The report's `changes` are one page of those of the given types, and `notCompared` has at most 1,000. */
  "backups.diff": {
    args: { old: string; new: string; changes: readonly BackupChange["change"][] } & Page;
    reply: { report: DiffReport; total: number };
  };
  /** A unified diff of one key's YAML, with secret values masked. */
  "backups.diffObject": { args: { old: string; new: string; key: string }; reply: { diff: string } };
  /**
   * Creates a one-member lab from the backup, of the etcd version closest to the backup's own, and returns its ID.
   * `note` says if that version is a different one, and what else to know about the restored data.
   */
  "backups.createLab": { args: { id: string }; reply: { lab: string; note: string } };
}

export function isBackupCommand(name: string): name is keyof BackupCommands {
  return name.startsWith("backups.");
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
  /** @param ticket from `backups.diagnosis.download` */
  saveSalvaged(ticket: string): Promise<{ readonly saved: boolean } | { readonly error: string }>;
}
