/** Opens inputs for tests, with a temporary directory of their own that shows what is left behind. */
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect } from "vitest";
import { BackupError } from "../../etcd-files/backup-error.ts";
import { type BackupInput, type InputOptions, openInput } from "../../etcd-files/input/index.ts";
import { TestBackups } from "./backups.ts";
import type { Files } from "./containers.ts";

/** Call `close` after the tests. */
export class TestInputs {
  readonly backups = new TestBackups();
  readonly temporaryDirectory = mkdtempSync(join(this.backups.directory, "temporary-"));

  /** @returns the path of a new directory */
  directory(files: Files): string {
    const root = mkdtempSync(join(this.backups.directory, "directory-"));
    for (const [name, content] of Object.entries(files)) {
      mkdirSync(dirname(join(root, name)), { recursive: true });
      writeFileSync(join(root, name), content);
    }
    return root;
  }

  /** @param input a path, or the content of a file */
  open(input: string | Buffer, options: InputOptions = {}): Promise<BackupInput> {
    const path = typeof input === "string" ? input : this.backups.file(input);
    return openInput(path, { name: "NAME", temporaryDirectory: this.temporaryDirectory, ...options });
  }

  /** Opens and closes it. */
  async read(input: string | Buffer, options?: InputOptions): Promise<BackupInput & { readonly database: Buffer }> {
    const opened = await this.open(input, options);
    const database = readFileSync(opened.databasePath);
    opened.close();
    this.expectNoCopy();
    return { ...opened, database };
  }

  /** @returns "code: message" */
  async refusal(input: string | Buffer, options?: InputOptions): Promise<string> {
    const error: unknown = await this.read(input, options).then(
      () => "it opened",
      (reason: unknown) => reason,
    );
    if (!(error instanceof BackupError)) throw new Error("expected a BackupError", { cause: error });
    this.expectNoCopy();
    return `${error.code}: ${error.message}`;
  }

  expectNoCopy(): void {
    expect(readdirSync(this.temporaryDirectory)).toEqual([]);
  }

  close(): void {
    this.backups.close();
  }
}
