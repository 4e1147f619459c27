/** A temporary library of labs, used through the built `quorum-lab`. */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseAllDocuments } from "yaml";
import { quorumLab, quorumLabOrThrow } from "../../shell/quorum-lab.ts";
import { outcomeOf, type RunResult } from "../harness/run.ts";

/** A lab's script starts when any member serves, so m1 may not be ready, and an election can fail any request. */
export const repeated = (command: string): string => `until ${command}; do sleep 0.2; done`;

export class Labs {
  readonly directory = mkdtempSync(join(tmpdir(), "export-"));
  readonly library = join(this.directory, "labs");
  private exports = 0;

  async create(name: string, options: readonly string[], script: string): Promise<void> {
    await quorumLabOrThrow(["lab", "create", name, ...options, "--labs", this.library]);
    await this.sh(name, script);
  }

  sh(name: string, script: string): Promise<RunResult> {
    const args = ["sh", "--labs", this.library, "--lab", name, "-c", `set -e; ${script}`];
    // The limit ends a script that repeats a command forever.
    return quorumLabOrThrow(args, { limitMs: 110_000 });
  }

  command(...args: string[]): ReturnType<typeof quorumLab> {
    return quorumLab(["lab", ...args, "--labs", this.library]);
  }

  async export(name: string, to: string, ...options: string[]): Promise<{ directory: string; stdout: string }> {
    const directory = join(this.directory, `export-${++this.exports}`);
    const args = ["lab", "export", name, "--to", to, directory, ...options, "--labs", this.library];
    return { directory, stdout: (await quorumLabOrThrow(args)).stdout };
  }

  close(): void {
    rmSync(this.directory, { recursive: true, force: true });
  }
}

/**
 * Runs the block "Restore a backup" of an export's README.md in the system's shell, with a stand-in for the program.
 * @param failing the number of the call that fails
 * @returns the arguments of each call
 */
export async function restoreCalls(directory: string, program: string, failing = 0): Promise<string[]> {
  const block = /## Restore a backup.*?```sh\n(.*?)```/s.exec(readFileSync(join(directory, "README.md"), "utf8"))![1]!;
  const standIn = `calls=0; ${program}() { echo "$*"; calls=$((calls + 1)); [ $calls != ${failing} ]; }`;
  const cwd = mkdtempSync(join(directory, "..", "paste-"));
  const { stdout } = await outcomeOf("/bin/sh", ["-c", `: >backup.db; ${standIn}\n${block}`], { cwd });
  return stdout.trimEnd().split("\n");
}

export const readYaml = <T>(path: string): T[] =>
  parseAllDocuments(readFileSync(path, "utf8"), { version: "1.1" }).map((document) => document.toJS() as T);
