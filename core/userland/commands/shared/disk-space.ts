/** File system statistics for df, stat, findmnt and lsblk. */
import { isDiskFull } from "./fault-effects.ts";
import type { Tool } from "./tool.ts";
import { statfsSync, type StatsFs } from "../../../base/platform/confinement/fs.ts";

/**
 * The disk on which a file lies. One that the lab makes full is full for whoever asks here, too. @throws an error of
 * the file system
 */
export function diskOf({ io, shell }: Tool, path: string): StatsFs {
  const disk = statfsSync(io.path(path));
  return isDiskFull(shell) ? Object.assign(disk, { bavail: 0, bfree: 0 }) : disk;
}
