/** Connects a subcommand of `quorum-lab backup` to the process: its options, files, output and progress. */
import { once } from "node:events";
import { BackupError } from "../../recovery/etcd-files/index.ts";
import { Backup, type BackupOptions, readKeyFile } from "../../recovery/backup/index.ts";
import { goError } from "../../base/platform/errno-text.ts";
import { InputError } from "../../base/platform/input-text.ts";
import { MEBIBYTE, readInputText } from "../../base/platform/node/input-file.ts";
import { plainLine } from "../../base/text/plain-line.ts";
import { booleanOf, type CommandInput } from "../syntax/input.ts";
import { ProgressLine } from "../progress-line.ts";
import { UsageError } from "../syntax/usage-error.ts";
import type { BackupCall, OpenOptions } from "./command.ts";

/** For a token or an encryption configuration. */
const TEXT_BYTES_MAX = MEBIBYTE;

/** @throws UsageError */
export function positiveInteger(option: string, text: string): number {
  if (!/^0*[1-9]\d{0,14}$/.test(text)) throw new UsageError(`--${option} must be a positive integer`);
  return Number(text);
}

export class ProcessCall implements BackupCall {
  readonly task: BackupCall["task"];
  private readonly opened: Backup[] = [];
  private readonly progress = new ProgressLine();
  /** read once, because `diff` opens two backups and the files can be pipes */
  private keys: Pick<BackupOptions, "token" | "encryptionConfig"> | undefined;

  constructor(
    readonly input: CommandInput,
    signal: AbortSignal,
  ) {
    this.task = { signal, onProgress: ({ phase, done, total }) => this.progress.show(phase, done, total) };
  }

  get json(): boolean {
    return this.flag("json");
  }

  text(option: string): string | undefined {
    return this.input.text(option);
  }

  flag(option: string): boolean {
    return this.input.has(option);
  }

  list(option: string): readonly string[] {
    return this.input.list(option);
  }

  count(option: string): number | undefined {
    const text = this.text(option);
    return text === undefined ? undefined : positiveInteger(option, text);
  }

  showStep(step: string): void {
    this.progress.show(step);
  }

  backupOptions(): BackupOptions {
    const config = this.text("encryption-config");
    this.keys ??= {
      token: this.readToken(),
      encryptionConfig: config === undefined ? undefined : this.readEncryptionConfig(config),
    };
    return { ...this.task, prefix: this.text("prefix"), ...this.keys };
  }

  async open(path: string, { quiet = false, ...options }: OpenOptions = {}): Promise<Backup> {
    if (path === "") throw new UsageError("FILE is empty; was no backup found?");
    const verifyDigest = booleanOf("verify-digest", this.text("verify-digest") ?? "true");
    const backup = await Backup.open(path, { ...this.backupOptions(), ...options, verifyDigest });
    this.opened.push(backup);
    const { digest, file } = backup.summary;
    if (this.printsValues) backup.refuseWrongDigest();
    if (!quiet) for (const warning of await backup.warnings()) this.note(`warning: ${warning}`);
    if (digest === "unverified") this.note(`warning: the SHA-256 of ${file.name} was not verified.`);
    return backup;
  }

  /** Whether the command has printed values of a damaged file, which a script must not take for good values. */
  get hasUsedDamagedFile(): boolean {
    return this.printsValues && this.opened.some(({ summary }) => summary.damaged);
  }

  private get printsValues(): boolean {
    return "verify-digest" in this.input.command.options;
  }

  private readText(path: string): string {
    try {
      return readInputText(path, TEXT_BYTES_MAX);
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      if (error.cause === undefined) throw new BackupError("invalid", error.message, { cause: error });
      throw new BackupError("not-found", `cannot read ${path}: ${goError(error.cause)}`, { cause: error });
    }
  }

  async print(text: string): Promise<void> {
    this.progress.clear();
    this.task.signal.throwIfAborted();
    if (!process.stdout.write(text)) await once(process.stdout, "drain", { signal: this.task.signal });
  }

  note(line: string): void {
    this.progress.clear();
    process.stderr.write(`${plainLine(line)}\n`);
  }

  /** Also removes temporary copies. */
  close(): void {
    this.progress.clear();
    for (const backup of this.opened.splice(0)) backup.close();
  }

  private readToken(): string | undefined {
    const path = this.text("token-file");
    const token = path === undefined ? undefined : this.readText(path);
    if (token?.trim() === "") throw new BackupError("invalid", `the token file ${path} is empty`);
    return token;
  }

  /** Validates it here, where the file's name is known. */
  private readEncryptionConfig(path: string): string | undefined {
    const text = this.readText(path);
    try {
      return readKeyFile(text).text;
    } catch (error) {
      throw error instanceof BackupError ? new BackupError(error.code, `${path}: ${error.message}`) : error;
    }
  }
}
