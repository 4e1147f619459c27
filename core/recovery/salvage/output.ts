/** Where the snapshot goes. It appears complete or not at all, and replaces nothing. */
import { existsSync, lstatSync, realpathSync } from "node:fs";
import { chmod, link, rename } from "node:fs/promises";
import { basename, dirname, join, sep } from "node:path";
import { goError } from "../../base/platform/errno-text.ts";
import { nodeDisk } from "../../base/platform/node/disk.ts";
import { BackupError } from "../etcd-files/index.ts";

export interface NamedPath {
  readonly path: string;
  /** the name to show, if it is not the path */
  readonly name?: string | undefined;
}

export function outputError({ path, name = path }: NamedPath, problem: string): BackupError {
  return new BackupError("invalid", `cannot write the snapshot to ${name}: ${problem}`);
}

/** @returns the real path of the output's directory @throws BackupError */
export function checkOutput(output: NamedPath, inputs: readonly NamedPath[]): string {
  let directory: string;
  try {
    directory = realpathSync(dirname(output.path));
    refuseExisting(output);
  } catch (error) {
    throw error instanceof BackupError ? error : outputError(output, goError(error));
  }
  for (const { path, name = path } of inputs) {
    // Opening the input reports why it cannot be read.
    if (!existsSync(path)) continue;
    if (join(directory, basename(output.path), sep).startsWith(join(realpathSync(path), sep)))
      throw outputError(output, `it is inside ${name}, which must not change`);
  }
  return directory;
}

/** Even an earlier salvage is kept: it may have more than this one, and nothing tells it from a backup. */
function refuseExisting(output: NamedPath): void {
  const stats = lstatSync(output.path, { throwIfNoEntry: false });
  if (stats !== undefined && !(stats.isFile() && stats.size === 0))
    throw outputError(
      output,
      stats.isDirectory()
        ? "it is a directory"
        : "it exists, and may be outdated. Choose another name, and use that name in the next steps.",
    );
}

/** @param finished a synced file on the same file system */
export async function publish(finished: string, output: NamedPath): Promise<void> {
  await chmod(finished, 0o600);
  try {
    // Unlike a rename, this fails if a file has appeared meanwhile.
    await link(finished, output.path);
  } catch {
    // The file is empty, as from mktemp, or the file system has no hard links.
    refuseExisting(output);
    await rename(finished, output.path);
  }
  await nodeDisk.syncDirectory(dirname(output.path));
}
