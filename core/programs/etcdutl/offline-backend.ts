/** Opens the database of a stopped member. */
import { join } from "node:path";
import type { Backend } from "../../etcd/backend/backend.ts";
import { openBackend } from "../../etcd/backend/open-backend.ts";
import type { Disk } from "../../base/platform/disk.ts";
import { nodeClock } from "../../base/platform/node/clock.ts";
import { programDisk } from "../../base/platform/node/disk.ts";
import { parseSegmentName } from "../../etcd/wal/segment-name.ts";
import { databaseOf, walOf } from "./paths.ts";

/**
 * Upstream etcd briefly unlocks its database while it defragments, but keeps its WAL locked, so that lock is checked
 * too. @throws DiskError EWOULDBLOCK if a member is running
 */
export async function openOfflineBackend(dataDir: string, disk: Disk = programDisk): Promise<Backend> {
  const backend = await openBackend(disk, nodeClock, databaseOf(dataDir));
  try {
    const wal = walOf(dataDir);
    const newest = (await programDisk.exists(wal))
      ? (await programDisk.list(wal)).findLast((name) => parseSegmentName(name) !== undefined)
      : undefined;
    if (newest !== undefined) await (await programDisk.lock(join(wal, newest), "segment")).release();
    return backend;
  } catch (error) {
    await backend.close();
    throw error;
  }
}
