/**
 * Paths in a data directory, and the error for a missing file. They use forward slashes, which work on every OS,
 * because they are also displayed on lab hosts.
 */
import { join } from "node:path/posix";
import { DiskError } from "../../base/platform/disk.ts";
import { programDisk } from "../../base/platform/node/disk.ts";

export const databaseOf = (dataDir: string): string => join(dataDir, "member", "snap", "db");
export const snapOf = (dataDir: string): string => join(dataDir, "member", "snap");
export const walOf = (dataDir: string): string => join(dataDir, "member", "wal");

/** @param shown the path as the user gave it @throws DiskError with the message of os.Stat */
export async function existing(path: string, shown: string): Promise<void> {
  if (!(await programDisk.exists(path)))
    throw new DiskError("stat", path, "ENOENT", `stat ${shown}: no such file or directory`);
}
