/**
 * The disk interface: only what the WAL, snapshots and bbolt need, so that a simulated disk (with torn and lost writes)
 * or a faulty one (slow, full, failing fsync) can replace the real one. Paths are absolute. Every failure is a
 * DiskError; nothing is retried or suppressed here.
 */

export class DiskError extends Error {
  override readonly name = "DiskError";
  constructor(
    /** the call that failed: open, write, fdatasync, ... */
    readonly operation: string,
    readonly path: string,
    /** errno name: ENOSPC, EIO, ENOENT, ... */
    readonly code: string,
    message: string,
    options?: ErrorOptions,
  ) {
    super(message, options);
  }
}

export interface DiskFile {
  readonly path: string;
  /** Current length in bytes. */
  size(): number;
  /**
   * Reads at `position` and returns the bytes read, which is short only at end of file. Blocks, so use it for reads
   * that the page cache serves.
   */
  readSync(target: Buffer, position: number): number;
  read(target: Buffer, position: number): Promise<number>;
  /** Writes the buffers consecutively from `position`. On completion the data is in the kernel but not yet durable. */
  write(buffers: readonly Buffer[], position: number): Promise<void>;
  /** Extends the file with zeros to `size` bytes if it is shorter, reserving space if the platform can. */
  allocate(size: number): Promise<void>;
  truncate(size: number): Promise<void>;
  /**
   * Makes data and length durable. Runs off the event loop, unless `idle` is set (the caller has no other work) and
   * recent syncs were faster than a thread switch.
   */
  datasync(idle?: boolean): Promise<void>;
  close(): Promise<void>;
}

/**
 * The file locks that etcd's programs use. "write" and "read" are exclusive and shared flock(2), as bbolt takes on a
 * database. "segment" is the lock that etcd takes on WAL files: an open file description lock on the whole file
 * (F_OFD_SETLK) on Linux, and the same as "write" elsewhere.
 */
export type LockKind = "write" | "read" | "segment";

export interface HeldLock {
  release(): Promise<void>;
}

/** The temporary name of a file that is being replaced, on a system that cannot replace an open file atomically. */
export const asidePath = (path: string): string => `${path}.replaced`;

export interface Disk {
  /**
   * @param mode read: must exist; write: read-write, must exist; create: read-write, created empty (0600) if missing
   */
  open(path: string, mode: "read" | "write" | "create"): Promise<DiskFile>;
  exists(path: string): Promise<boolean>;
  /** Names in a directory, sorted. */
  list(path: string): Promise<string[]>;
  /** Creates a directory and its parents, with mode 0700. */
  makeDirectory(path: string): Promise<void>;
  /** On Windows, a process that crashes while replacing an open file may leave the old file at `asidePath(to)`. */
  rename(from: string, to: string): Promise<void>;
  /** Removes a file, or a directory and its contents. A missing path is not an error. */
  remove(path: string): Promise<void>;
  /** Makes entries of the directory durable (fsync of a directory). */
  syncDirectory(path: string): Promise<void>;
  /**
   * Locks the file at `path` until the lock is released or this process exits. Does not wait. If another program has
   * replaced the file, a handle opened earlier may not refer to the locked file.
   * @param kind default "write"
   * @throws DiskError code EWOULDBLOCK if another program holds the lock
   */
  lock(path: string, kind?: LockKind): Promise<HeldLock>;
}
