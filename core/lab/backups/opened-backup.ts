/** One open backup inside the reader process. */
import { statSync } from "node:fs";
import { Backup, type BackupOptions, checkBackup, type CheckOptions, PkiCopy } from "../../recovery/backup/index.ts";
import { readGivenConfig } from "../../recovery/configuration/index.ts";
import { CommandError } from "../../contract/backend.ts";
import type { FilePurpose, GivenFiles } from "../../contract/backups/given-files.ts";
import type { CheckReport } from "../../contract/backups/report.ts";
import type { Reply } from "../../contract/commands.ts";
import type { Task } from "../../recovery/etcd-files/index.ts";
import { extendHistory } from "../../recovery/history/index.ts";
import { Contents } from "./contents.ts";

type Options = Pick<BackupOptions, "name" | "temporaryDirectory">;

const IN_UI = { shownIn: "ui" } as const;
const WITH_HISTORY = { ...IN_UI, withWal: true, extendHistory } as const;

export class OpenedBackup {
  private readonly stamp: string;
  private readonly keys: { encryptionConfig?: string; token?: string } = {};
  private checkInputs: Pick<CheckOptions, FilePurpose> = {};
  /** It is kept beside `own`, so that closing the older snapshot takes no time and cannot fail. */
  private withOlder: { readonly older: OpenedBackup; readonly contents: Contents } | undefined;

  /** @param own for a data directory, with the writes in its WAL; otherwise `database` */
  private constructor(
    private readonly path: string,
    private readonly options: Options,
    private readonly database: Contents,
    private readonly own: Contents,
  ) {
    this.stamp = stampOf(this.backup);
  }

  /** @throws BackupError, or the signal's reason */
  static async open(path: string, options: Options, task: Task): Promise<OpenedBackup> {
    const backup = await Backup.open(path, { ...options, ...task, ...IN_UI });
    try {
      const database = new Contents(backup);
      const own = hasWal(backup)
        ? new Contents(await Backup.open(path, { ...options, ...task, ...WITH_HISTORY }))
        : database;
      return new OpenedBackup(path, options, database, own);
    } catch (error) {
      backup.close();
      throw error;
    }
  }

  /** What a restore would use. */
  get backup(): Backup {
    return this.database.backup;
  }

  /** What is browsed and exported. */
  get contents(): Contents {
    return this.withOlder?.contents ?? this.own;
  }

  get older(): OpenedBackup | undefined {
    return this.withOlder?.older;
  }

  /** The history in a WAL takes no space in the database. */
  async measure(task: Task): Promise<Reply<"backups.size">> {
    const { database, contents } = this;
    return { report: await database.size(task), contents: contents === database ? null : await contents.size(task) };
  }

  /** @throws CommandError, BackupError, or the signal's reason. It then keeps the snapshot that it had. */
  async useOlder(older: OpenedBackup, task: Task): Promise<void> {
    if (!hasWal(this.unchanged().backup))
      throw new CommandError("failed", "only a data directory with a WAL can use an older snapshot");
    const options = { ...this.options, ...this.keys, ...task, ...WITH_HISTORY };
    const snapshot = { olderSnapshot: older.unchanged().path, olderSnapshotName: older.backup.input.file.name };
    const backup = await Backup.open(this.path, { ...options, ...snapshot });
    this.forgetOlder();
    this.withOlder = { older, contents: new Contents(backup) };
  }

  forgetOlder(): void {
    this.withOlder?.contents.backup.close();
    this.withOlder = undefined;
  }

  /** null: unchanged. @throws BackupError */
  unlock(encryptionConfig: string | null, token: string | null): void {
    for (const one of this.all) {
      if (encryptionConfig !== null) one.setEncryptionConfig(encryptionConfig);
      if (token !== null) one.setToken(token);
    }
    if (encryptionConfig !== null) this.keys.encryptionConfig = encryptionConfig;
    if (token !== null) this.keys.token = token;
  }

  /** @param given null removes those files */
  async useFiles(purpose: FilePurpose, given: GivenFiles | null, task: Task): Promise<void> {
    const input = given && (await (purpose === "pki" ? PkiCopy.readGiven(given, task) : readGivenConfig(given, task)));
    this.checkInputs = { ...this.checkInputs, [purpose]: input ?? undefined };
  }

  check(task: Task): Promise<CheckReport> {
    const { backup, checkInputs } = this.unchanged();
    // The check loads the encryption configuration of a PKI copy, which must not count for the next copy.
    return checkBackup(checkInputs.pki === undefined ? backup : backup.withSeparateKeys(), { ...checkInputs, ...task });
  }

  /** For commands that read values. In a file that was overwritten, their offsets point to other data. */
  unchanged(): this {
    const changed = [this, this.older].find((one) => one !== undefined && stampOf(one.backup) !== one.stamp);
    if (changed === undefined) return this;
    const advice = "Open it again. If etcd is running on it, open a snapshot or a copy instead.";
    throw new CommandError(
      "changed",
      `${changed.backup.input.file.name} has changed or moved since it was opened. ${advice}`,
    );
  }

  close(): void {
    for (const one of this.all) one.close();
  }

  private get all(): ReadonlySet<Backup> {
    return new Set([this.backup, this.own.backup, this.contents.backup]);
  }
}

const hasWal = ({ input }: Backup): boolean => (input.member?.segments.size ?? 0) > 0;

function stampOf({ input }: Backup): string {
  const stats = statSync(input.databasePath, { throwIfNoEntry: false });
  return `${stats?.ino} ${stats?.size} ${stats?.mtimeMs}`;
}
