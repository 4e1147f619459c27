/** File system statistics for df, stat, findmnt and lsblk. */
import { isDiskFull } from "./fault-effects.ts";
import type { Tool } from "./tool.ts";
import { statfsSync, type StatsFs } from "../../../base/platform/confinement/fs.ts";

/** The disk that holds a file. A disk-full fault makes it appear full here too. @throws a file system error */
export function diskOf({ io, shell }: Tool, path: string): StatsFs {
  const disk = statfsSync(io.path(path));
  return isDiskFull(shell) ? Object.assign(disk, { bavail: 0, bfree: 0 }) : disk;
}
