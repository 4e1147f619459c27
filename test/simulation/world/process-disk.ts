/**
 * The disk as one process sees it. Once the process is dead, its calls never return, so code that is still in the
 * simulator's memory blocks at its next call. The process can die before or after any call.
 */
import type { Disk, DiskFile } from "../../../core/base/platform/disk.ts";

export interface ProcessLife {
  readonly alive: boolean;
  /** @returns false: the process dies before this call */
  before(operation: string, path: string): boolean;
  after(operation: string, path: string): void;
}

export function processDisk(disk: Disk, life: ProcessLife): Disk {
  // one per process, because a promise keeps everything that awaits it in memory
  const never = new Promise<never>(() => undefined);
  const call = async <T>(operation: string, path: string, act: () => Promise<T>): Promise<T> => {
    if (!life.alive || !life.before(operation, path)) return never;
    let result: T;
    try {
      result = await act();
    } catch (error) {
      if (!life.alive) return never;
      throw error;
    }
    if (life.alive) life.after(operation, path);
    return life.alive ? result : never;
  };
  const fileOf = (file: DiskFile): DiskFile => ({
    path: file.path,
    size: () => file.size(),
    readSync: (target, position) => (life.alive ? file.readSync(target, position) : 0),
    read: (target, position) => call("read", file.path, () => file.read(target, position)),
    write: (buffers, position) => call("write", file.path, () => file.write(buffers, position)),
    allocate: (size) => call("allocate", file.path, () => file.allocate(size)),
    truncate: (size) => call("truncate", file.path, () => file.truncate(size)),
    datasync: (idle) => call("fdatasync", file.path, () => file.datasync(idle)),
    close: () => call("close", file.path, () => file.close()),
  });
  return {
    open: (path, mode) => call("open", path, async () => fileOf(await disk.open(path, mode))),
    exists: (path) => call("stat", path, () => disk.exists(path)),
    list: (path) => call("readdir", path, () => disk.list(path)),
    makeDirectory: (path) => call("mkdir", path, () => disk.makeDirectory(path)),
    rename: (from, to) => call("rename", to, () => disk.rename(from, to)),
    remove: (path) => call("unlink", path, () => disk.remove(path)),
    syncDirectory: (path) => call("fsync", path, () => disk.syncDirectory(path)),
    lock: (path) => call("lock", path, () => disk.lock(path)),
  };
}
