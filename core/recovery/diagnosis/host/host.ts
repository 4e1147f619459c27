/** Reads the computer that `diagnose` runs on. Paths are the host's own. */
import { readdirSync, readlinkSync, type Stats, statSync } from "node:fs";
import { posix } from "node:path";
import { runHostScript } from "../../../base/platform/host-process/host-script.ts";
import { InputError } from "../../../base/platform/input-text.ts";
import { MEBIBYTE, readInputText } from "../../../base/platform/node/input-file.ts";
import type { SystemFiles } from "../../../base/systemd/unit-search.ts";
import { quote } from "../../../base/text/shell-quote.ts";
import { isSystemError } from "../../etcd-files/index.ts";
import { journalArguments } from "../../procedures/index.ts";

export type Journal = { readonly text: string } | { readonly problem: string };

export class Host {
  /** the paths that this user may not read */
  readonly denied = new Set<string>();

  readonly systemFiles: SystemFiles = {
    names: (directory) => this.list(directory).map((path) => posix.basename(path)),
    text: (path) => {
      const stats = this.stat(path);
      // A file that this user may not read still hides the files below it, and must not look like a mask.
      return stats?.isFile() ? (this.text(path) ?? "\n") : stats?.isCharacterDevice() ? "" : undefined;
    },
  };

  /** @param root the directory that stands for `/` in tests */
  constructor(
    private readonly root = "",
    readonly journal: (unit: string, signal?: AbortSignal) => Promise<Journal> = runJournalctl,
  ) {}

  real(path: string): string {
    return this.root + path;
  }

  stat(path: string): Stats | undefined {
    return this.attempt(path, (real) => statSync(real));
  }

  has(path: string): boolean {
    return this.stat(path) !== undefined;
  }

  /** @returns the paths of its entries, sorted */
  list(directory: string): string[] {
    const names = this.attempt(directory, (real) => readdirSync(real)) ?? [];
    return names.sort().map((name) => posix.join(directory, name));
  }

  link(path: string): string | undefined {
    return this.attempt(path, (real) => readlinkSync(real));
  }

  /** @returns undefined unless it is a small text file; a pipe would block */
  text(path: string): string | undefined {
    return this.stat(path)?.isFile() ? this.attempt(path, (real) => readInputText(real, MEBIBYTE)) : undefined;
  }

  private attempt<T>(path: string, read: (real: string) => T): T | undefined {
    try {
      return read(this.real(path));
    } catch (error) {
      if (!(error instanceof InputError || isSystemError(error))) throw error;
      const reason = error instanceof InputError ? error.cause : error;
      if (isSystemError(reason) && ["EACCES", "EPERM"].includes(reason.code)) this.denied.add(path);
      return undefined;
    }
  }
}

async function runJournalctl(unit: string, signal?: AbortSignal): Promise<Journal> {
  const command = ["journalctl", ...journalArguments(unit), "--quiet"].map(quote).join(" ");
  const { status, stdout, stderr } = await runHostScript(command, signal);
  if (status !== 0) return { problem: stderr.split("\n")[0]!.replace(/\.$/, "") || `it exited with ${status}` };
  return stdout === "" ? { problem: "it shows no entries" } : { text: stdout };
}
