/** Recognizes a backup by its content, and finds or unpacks its database. */
import { statSync } from "node:fs";
import { open, stat } from "node:fs/promises";
import type { BackupFile } from "../../contract/backups.ts";
import type { Task } from "../task.ts";
import { formatOf, HEAD_BYTES } from "./formats.ts";

export interface InputOptions extends Task {
  /** the name to show, if it is not the path */
  readonly name?: string;
  /** where a temporary copy is made; by default the system's temporary directory */
  readonly temporaryDirectory?: string;
}

export interface BackupInput {
  readonly file: BackupFile;
  /** a plain bbolt file: the user's own, or a private temporary copy */
  readonly databasePath: string;
  /** the program that writes backups of this form, such as "kOps"; "" if the form does not show it */
  readonly producer: string;
  /** the paths of the other files in the archive, such as `pki/ca.key`; at most 1,000 */
  readonly otherEntries: readonly string[];
  /** A container that is cut off or fails its checksum; the database is what could be unpacked. */
  readonly problems: readonly string[];
  /**
   * For a data directory: the entries in its WAL after the database's applied index.
   * @returns undefined if the input has no WAL; `problem` is "" if the whole WAL could be read
   */
  walAfter(appliedIndex: number): Promise<{ readonly writes: number; readonly problem: string } | undefined>;
  /** Removes any temporary copy. */
  close(): void;
}

/** @throws BackupError */
export async function openInput(path: string, options: InputOptions = {}): Promise<BackupInput> {
  const { size, mtime } = statSync(path);
  const kind = size % 512 === 32 ? "snapshot" : "database";
  return {
    file: { name: options.name ?? path, bytes: size, modifiedAt: mtime.toISOString(), kind, containers: [], entry: "" },
    databasePath: path,
    producer: "",
    otherEntries: [],
    problems: [],
    walAfter: () => Promise.resolve(undefined),
    close: () => {},
  };
}

/**
 * Whether `openInput` would read or explain this file, by its first bytes. False for the lab's own recordings and saved
 * labs, which open elsewhere, and for anything but a readable regular file.
 */
export async function looksLikeBackup(path: string): Promise<boolean> {
  try {
    if (!(await stat(path)).isFile()) return false;
    const file = await open(path);
    const { buffer, bytesRead } = await file.read(Buffer.alloc(HEAD_BYTES)).finally(() => file.close());
    return !["unknown", "recording", "saved-lab"].includes(formatOf(buffer.subarray(0, bytesRead)));
  } catch {
    return false;
  }
}
