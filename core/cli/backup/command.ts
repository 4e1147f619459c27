/** How a subcommand of `quorum-lab backup` is run. Its options and help are in core/cli/syntax. */
import type { Backup, BackupOptions } from "../../recovery/backup/index.ts";
import type { Task } from "../../recovery/etcd-files/index.ts";
import type { CommandInput } from "../syntax/input.ts";

export interface BackupCommand {
  /**
   * @returns the exit code
   * @throws UsageError (exit code 2), BackupError (exit code 1)
   */
  run(call: BackupCall): Promise<number>;
  /** the exit code for a BackupError, if 1 has another meaning */
  readonly failureCode?: number;
}

export type OpenOptions = Pick<BackupOptions, "withWal" | "extendHistory" | "olderSnapshot" | "withCompacted"> & {
  readonly quiet?: boolean;
};

export interface BackupCall {
  /** The number of operands has been checked against the command's definition. */
  readonly input: CommandInput;
  readonly json: boolean;
  /** the values of an option, by its type */
  text(option: string): string | undefined;
  flag(option: string): boolean;
  list(option: string): readonly string[];
  /** @throws UsageError unless it is an integer of at least 1 */
  count(option: string): number | undefined;
  /** shows progress on standard error, and is canceled by Ctrl-C */
  readonly task: Required<Task>;
  /** Shows a step that reports no progress of its own, until the next progress or output. */
  showStep(step: string): void;
  /** The task, the keys and the prefix, for a command that opens and closes many backups. @throws BackupError */
  backupOptions(): BackupOptions;
  /**
   * Opens a backup, which is closed when the command ends. A command that prints values refuses a wrong digest.
   * @param options `quiet`: do not print its warnings, such as that it is damaged
   */
  open(path: string, options?: OpenOptions): Promise<Backup>;
  /** Writes to standard output as it is, and waits while the reader is behind. */
  print(text: string): Promise<void>;
  /** Writes one line to standard error, without control characters. */
  note(line: string): void;
}
