/** The messages between the lab process and the process that reads its backups. */
import type { RehearsalSource, RehearsalSubject, SourceOptions } from "../../recovery/cluster-profile/index.ts";
import type { BackupProgress } from "../../contract/backups/report.ts";
import type { SalvageSummary } from "../../contract/diagnosis/commands.ts";
import type { CommandsOf } from "../../contract/commands.ts";
import type { DiagnosisReport } from "../../contract/diagnosis/report.ts";
import type { Platform } from "../../contract/diagnosis/platforms.ts";

/** The user sees only its name. */
export interface NamedPath {
  readonly name: string;
  readonly path: string;
}

export interface NamedText {
  readonly name: string;
  readonly text: string;
}

/** `directory` is for temporary files, and receives the salvaged ones. */
export interface JobCommands {
  diagnose: {
    args: { inputs: readonly (NamedPath | NamedText)[]; directory: string; platform: Platform | null };
    reply: DiagnosisReport;
  };
  salvage: { args: { inputs: readonly NamedPath[]; directory: string }; reply: SalvageSummary };
}

/** The plain database file of a backup that can be restored. */
export interface RestoreSource {
  readonly path: string;
  readonly bytes: number;
  readonly hasDigest: boolean;
  /** as in `BackupSummary` */
  readonly etcdVersion: string;
  /** what the user should know about the restored data, a sentence each */
  readonly notes: readonly string[];
}

type InLabProcess = "backups.list" | "backups.cancel" | "backups.createLab";

export interface ReaderCommands extends Omit<CommandsOf<"backups">, InLabProcess>, JobCommands {
  "backups.open": { args: { id: string; path: string; name: string; temporaryDirectory: string }; reply: null };
  "backups.restoreSource": { args: { id: string }; reply: RestoreSource };
  "backups.rehearsalSubject": { args: { id: string }; reply: RehearsalSubject };
  "backups.rehearsalSource": {
    args: { id: string } & Pick<SourceOptions, "configPaths" | "distribution" | "overrides" | "namespace">;
    reply: RehearsalSource;
  };
}

export type ReaderCommand = keyof ReaderCommands;

export type ToReader =
  | { readonly type: "call"; readonly call: number; readonly name: ReaderCommand; readonly args: unknown }
  | { readonly type: "cancel"; readonly call: number };

export type FromReader =
  | { readonly type: "progress"; readonly call: number; readonly progress: BackupProgress }
  | { readonly type: "reply"; readonly call: number; readonly value: unknown }
  | { readonly type: "error"; readonly call: number; readonly code: string; readonly message: string };

/** Of one reply as JSON. The lab's thread has to parse it, and a window with twice this unread is disconnected. */
export const REPLY_BYTES_MAX = 8_000_000;
