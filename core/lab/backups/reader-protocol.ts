/** The messages between the lab process and the process that reads its backups. */
import type { BackupCommands } from "../../contract/backup-commands.ts";
import type { BackupProgress } from "../../contract/backups.ts";

export interface ReaderCommands extends Omit<BackupCommands, "backups.list" | "backups.cancel" | "backups.createLab"> {
  "backups.open": { args: { id: string; path: string; name: string; temporaryDirectory: string }; reply: null };
  /** The plain database file, for a restore. */
  "backups.database": {
    args: { id: string };
    reply: { path: string; bytes: number; etcdVersion: string; hasDigest: boolean };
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
