/** Checks that a saved lab or a backup fits on the disk before anything is written. */
import { statfs } from "node:fs/promises";

/** Left free for the lab's members and for other programs. */
const RESERVE_BYTES = 64 * 1024 ** 2;

/** @param sizes of the files and directories that are to be created in `directory` @returns "" if they fit */
export async function spaceProblem(directory: string, sizes: readonly number[], subject = "the lab"): Promise<string> {
  // some network and virtual file systems report no numbers: there a failed write reports the problem
  const disk = await statfs(directory).catch(() => undefined);
  if (disk === undefined || disk.blocks === 0) return "";
  const needed = sizes.reduce((sum, size) => sum + size, RESERVE_BYTES);
  const free = disk.bavail * disk.bsize;
  return needed <= free
    ? ""
    : `not enough disk space: ${subject} needs ${mebibytes(needed)} MiB, and ${mebibytes(free)} MiB are free`;
}

const mebibytes = (bytes: number): number => Math.round(bytes / 1024 ** 2);
