/**
 * The real disk. fsync and large writes run on libuv's threads (but see fsync-policy.ts). `readSync` blocks, briefly
 * thanks to the page cache. Small writes within a file's current length also block, because passing one to a thread
 * costs many times more than the copy (a WAL batch takes 85 µs through a thread and under 10 µs directly).
 */
import { closeSync, constants, fdatasyncSync, fstatSync, readSync, writeSync, writevSync } from "node:fs";
import type { FileHandle } from "node:fs/promises";
import { type Disk, DiskError, type DiskFile, type HeldLock, type LockKind } from "../disk.ts";
import { lockFile } from "./file-lock.ts";
import { lockByName } from "./name-lock.ts";
import { FsyncPolicy } from "./fsync-policy.ts";
import { mkdir, open, readdir, rename, renameSync, rm, stat } from "../permissions/fs.ts";
import { confinedPath, unconfined } from "../confinement/roots.ts";
import { goError } from "../errno-text.ts";

/** Covers both bbolt meta pages at the largest page size of any system. */
const BOTH_META_PAGES = 2 * 64 * 1024;
/** Writes up to this size are copied into the page cache synchronously. */
const SMALL_WRITE_BYTES = 64 * 1024;

function codeOf(error: unknown): string {
  const code = (error as NodeJS.ErrnoException).code;
  return typeof code === "string" ? code : "EIO";
}

async function guarded<T>(operation: string, path: string, action: () => Promise<T>): Promise<T> {
  try {
    return await action();
  } catch (error) {
    if (error instanceof DiskError) throw error;
    throw new DiskError(operation, path, codeOf(error), `${operation} ${path}: ${goError(error)}`, { cause: error });
  }
}

class NodeDiskFile implements DiskFile {
  private length: number;
  private readonly pace = new FsyncPolicy();

  constructor(
    readonly path: string,
    private readonly handle: FileHandle,
  ) {
    this.length = fstatSync(handle.fd).size;
  }

  size(): number {
    return this.length;
  }

  readSync(target: Buffer, position: number): number {
    let done = 0;
    try {
      while (done < target.length) {
        const count = readSync(this.handle.fd, target, done, target.length - done, position + done);
        if (count === 0) break;
        done += count;
      }
    } catch (error) {
      throw new DiskError("read", this.path, codeOf(error), `read ${this.path}: ${goError(error)}`, { cause: error });
    }
    return done;
  }

  read(target: Buffer, position: number): Promise<number> {
    return guarded("read", this.path, async () => {
      let done = 0;
      while (done < target.length) {
        const { bytesRead } = await this.handle.read(target, done, target.length - done, position + done);
        if (bytesRead === 0) break;
        done += bytesRead;
      }
      return done;
    });
  }

  write(buffers: readonly Buffer[], position: number): Promise<void> {
    return guarded("write", this.path, async () => {
      let offset = position;
      for (let first = 0; first < buffers.length; first += 512) {
        const group = buffers.slice(first, first + 512);
        const wanted = group.reduce((sum, buffer) => sum + buffer.length, 0);
        const small = wanted <= SMALL_WRITE_BYTES && offset + wanted <= this.length;
        const bytesWritten = small
          ? writevSync(this.handle.fd, group, offset)
          : (await this.handle.writev(group, offset)).bytesWritten;
        if (bytesWritten < wanted) {
          // a nearly full disk causes a short write; retry the rest once to surface the real error
          const rest = Buffer.concat(group).subarray(bytesWritten);
          const second = await this.handle.write(rest, 0, rest.length, offset + bytesWritten);
          if (second.bytesWritten < rest.length)
            throw new DiskError("write", this.path, "ENOSPC", `write ${this.path}: short write at offset ${offset}`);
        }
        offset += wanted;
      }
      if (offset > this.length) this.length = offset;
    });
  }

  allocate(size: number): Promise<void> {
    return guarded("allocate", this.path, async () => {
      if (size <= this.length) return;
      await this.handle.truncate(size);
      this.length = size;
    });
  }

  truncate(size: number): Promise<void> {
    return guarded("truncate", this.path, async () => {
      await this.handle.truncate(size);
      this.length = size;
    });
  }

  datasync(idle = false): Promise<void> {
    return guarded("fdatasync", this.path, async () => {
      const begun = performance.now();
      const byThread = !idle || !this.pace.runsInline;
      if (byThread) await this.handle.datasync();
      else fdatasyncSync(this.handle.fd);
      if (idle) this.pace.took(performance.now() - begun, byThread);
    });
  }

  close(): Promise<void> {
    return guarded("close", this.path, () => this.handle.close());
  }
}

async function lock(path: string, kind: LockKind): Promise<HeldLock> {
  const file = await lockFile(confinedPath(path, "open"), kind);
  if (file === undefined) throw heldElsewhere(path);
  // shared locks exclude no other reader, so they need no named lock
  const name = kind === "read" ? undefined : await lockByName(file.identity);
  if (name === "taken") {
    closeSync(file.fd);
    throw heldElsewhere(path);
  }
  return {
    async release() {
      if (kind === "write") voidWhenNameless(file.fd);
      await name?.release();
      closeSync(file.fd);
    },
  };
}

/**
 * Zeroes the meta pages of an unlinked database. Upstream etcd tools wait for the lock on the file they opened and
 * never check whether it was replaced in the meantime. If a running member defragments while `etcdutl defrag` waits,
 * the tool would replace the live database with a copy of the old one.
 */
function voidWhenNameless(fd: number): void {
  const { nlink, size } = fstatSync(fd);
  if (nlink === 0 && size > 0) writeSync(fd, Buffer.alloc(Math.min(size, BOTH_META_PAGES)), 0, undefined, 0);
}

const heldElsewhere = (path: string): DiskError =>
  new DiskError("lock", path, "EWOULDBLOCK", `lock ${path}: held by another process`);

/** The disk of programs, which is confined to the hosts while they run in a lab. */
export const programDisk: Disk = {
  open: (path, mode) =>
    guarded("open", path, async () => {
      const flags =
        mode === "read"
          ? constants.O_RDONLY
          : mode === "write"
            ? constants.O_RDWR
            : constants.O_RDWR | constants.O_CREAT;
      return new NodeDiskFile(path, await open(path, flags, 0o600));
    }),
  exists: (path) =>
    guarded("stat", path, async () => {
      try {
        await stat(path);
        return true;
      } catch (error) {
        if (codeOf(error) === "ENOENT" || codeOf(error) === "ENOTDIR") return false;
        throw error;
      }
    }),
  list: (path) => guarded("readdir", path, async () => (await readdir(path)).sort()),
  makeDirectory: (path) =>
    guarded("mkdir", path, async () => {
      await mkdir(path, { recursive: true, mode: 0o700 });
    }),
  rename: (from, to) =>
    guarded("rename", from, async () => (process.platform === "win32" ? renameSync : rename)(from, to)),
  remove: (path) => guarded("unlink", path, () => rm(path, { recursive: true, force: true })),
  syncDirectory: (path) =>
    guarded("fsync", path, async () => {
      if (process.platform === "win32") return; // Windows cannot open directories, and NTFS journals directory entries
      const handle = await open(path, constants.O_RDONLY);
      try {
        await handle.sync();
      } finally {
        await handle.close();
      }
    }),
  lock: (path, kind = "write") => guarded("lock", path, () => lock(path, kind)),
};

/** The disk of the lab's own code, which also reads and writes files outside the hosts. */
export const nodeDisk: Disk = {
  open: (path, mode) => unconfined(() => programDisk.open(path, mode)),
  exists: (path) => unconfined(() => programDisk.exists(path)),
  list: (path) => unconfined(() => programDisk.list(path)),
  makeDirectory: (path) => unconfined(() => programDisk.makeDirectory(path)),
  rename: (from, to) => unconfined(() => programDisk.rename(from, to)),
  remove: (path) => unconfined(() => programDisk.remove(path)),
  syncDirectory: (path) => unconfined(() => programDisk.syncDirectory(path)),
  lock: (path, kind) => unconfined(() => programDisk.lock(path, kind)),
};
