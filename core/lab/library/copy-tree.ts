/** Lists, measures and copies a lab's directory. Links are never followed. */
import { constants, existsSync } from "node:fs";
import { chmod, copyFile, lstat, mkdir, readdir, utimes } from "node:fs/promises";
import { join, posix, relative, sep } from "node:path";
import { lstatSync, readlinkSync, symlinkSync } from "../../base/platform/node/links.ts";
import { shownName, storedPath } from "../../base/platform/node/file-names.ts";
import { ORIGINALS } from "../faults/undo-records.ts";
import { portableTarget, storedTarget } from "./host-links.ts";
import { isLockFile } from "./lab-lock.ts";
import { byteCounter, type Progress } from "./progress.ts";
import { copySparse } from "./sparse-files.ts";

export interface TreeEntry {
  /** relative to the lab's directory, with forward slashes */
  readonly path: string;
  readonly kind: "folder" | "file" | "link";
  /** permission bits */
  readonly mode: number;
  /** file size in bytes */
  readonly size: number;
  /** wall ms */
  readonly modifiedAt: number;
  /** a link's target as its host sees it; otherwise "" */
  readonly target: string;
}

/** Skips sockets and other special files, which belong to a process rather than to the lab. */
export async function* walkLab(directory: string): AsyncGenerator<TreeEntry> {
  yield* walk(directory, "");
}

async function* walk(directory: string, at: string): AsyncGenerator<TreeEntry> {
  for (const name of (await readdir(storedPath(directory, at))).map(shownName).sort()) {
    const path = at === "" ? name : `${at}/${name}`;
    if (isTemporary(directory, path)) continue;
    const entry = lstatSync(storedPath(directory, path));
    const { mode, size, mtimeMs } = entry;
    // Windows has no modes: on other systems, scripts must still be executable and keys private
    const common = { path, modifiedAt: Math.floor(mtimeMs), mode: process.platform === "win32" ? 0o700 : mode & 0o777 };
    if (entry.isDirectory()) {
      yield { ...common, kind: "folder", size: 0, target: "" };
      yield* walk(directory, path);
    } else if (entry.isFile()) yield { ...common, kind: "file", size, target: "" };
    else if (entry.isSymbolicLink()) {
      const target = portableTarget(directory, path, readlinkSync(storedPath(directory, path)));
      if (target !== undefined) yield { ...common, kind: "link", size: 0, target };
    }
  }
}

/** Files of the running program. The originals that faults keep in `run` are part of the lab. */
function isTemporary(directory: string, path: string): boolean {
  if (path === "run") return !existsSync(join(directory, ORIGINALS));
  return posix.dirname(path) === "run" ? path !== ORIGINALS : isLockFile(path);
}

/** Disk usage of the directory in bytes. */
export async function sizeOnDisk(directory: string): Promise<number> {
  let bytes = 0;
  const pending = [directory];
  for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
    let names: string[];
    try {
      names = await readdir(next);
    } catch (error) {
      if (isGone(error)) continue;
      throw error;
    }
    for (const name of names) {
      const path = join(next, name);
      try {
        const { blocks, size } = await lstat(path).then((stat) => {
          if (stat.isDirectory()) pending.push(path);
          return stat;
        });
        // Windows reports no blocks
        bytes += blocks > 0 || size === 0 ? blocks * 512 : size;
      } catch (error) {
        if (!isGone(error)) throw error;
      }
    }
  }
  return bytes;
}

/** The files of a running lab can disappear at any time. */
function isGone(error: unknown): boolean {
  const { code } = error as NodeJS.ErrnoException;
  return code === "ENOENT" || code === "ENOTDIR";
}

/** Sets the mode regardless of the umask, so that a host's users keep their access. */
export async function makeDirectoryWithMode(path: string, mode: number): Promise<void> {
  await mkdir(path, { mode: 0o700 });
  await chmod(path, (mode & 0o755) | 0o700);
}

/** A WAL file is smaller, and a larger file would hold up the event loop. */
const SPARSE_BYTES_MAX = 128 * 1024 * 1024;

/** Uses copy-on-write if the file system supports it. Without that, `copyFile` would fill a file's holes. */
async function cloneFile(from: string, to: string): Promise<void> {
  const { size, blocks } = await lstat(from);
  if (size <= SPARSE_BYTES_MAX && blocks * 512 < size / 2) copySparse(from, to);
  else await copyFile(from, to, constants.COPYFILE_EXCL | constants.COPYFILE_FICLONE);
}

/** @param target an empty directory */
export async function copyLab(
  source: string,
  target: string,
  progress: Progress = {},
  copy: (from: string, to: string) => Promise<void> | void = cloneFile,
): Promise<void> {
  const entries = await Array.fromAsync(walkLab(source));
  const advance = byteCounter(entries, progress);
  for (const entry of entries) {
    const to = storedPath(target, entry.path);
    if (entry.kind === "folder") await makeDirectoryWithMode(to, entry.mode);
    else if (entry.kind === "link") symlinkSync(storedTarget(target, entry.path, entry.target), to);
    else {
      await copy(storedPath(source, entry.path), to);
      await utimes(to, new Date(), new Date(entry.modifiedAt));
    }
    advance(entry.size);
  }
}

/** Whether `path` is directly inside `directory`. */
export function isChild(directory: string, path: string): boolean {
  const way = relative(directory, path);
  return way !== "" && way !== ".." && !way.includes(sep) && !way.includes("/");
}
