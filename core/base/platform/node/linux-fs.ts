/**
 * Wrappers for node:fs calls whose behavior depends on the OS or the Node version. They behave as on Linux, like all
 * lab hosts.
 */
import fs from "node:fs";
import { join } from "node:path";
import { linksAreFiles, lstatSync } from "./links.ts";

const WORDS = { EISDIR: "illegal operation on a directory", ENOTDIR: "not a directory" } as const;

const refusal = (code: keyof typeof WORDS, syscall: string, path: string): Error =>
  Object.assign(new Error(`${code}: ${WORDS[code]}, ${syscall} '${path}'`), { code, syscall, path });

/** undefined if the path does not exist */
function isDirectory(path: string): boolean | undefined {
  try {
    return fs.lstatSync(path).isDirectory();
  } catch {
    return undefined;
  }
}

/**
 * Gives a copy the current time, because scripts rotate backups by age. Windows, and newer Node versions on any OS,
 * keep the source's times.
 */
export function markNew(copy: string): void {
  const stats = fs.lstatSync(copy);
  // the kernel's file clock lags slightly; with Node's clock, the copy would look newer than the next file written
  const now = process.platform === "win32" ? Date.now() : stats.ctimeMs;
  if (stats.isFile() && stats.mtimeMs !== now) fs.utimesSync(copy, now / 1000, now / 1000);
}

export function copyFileSync(from: string, to: string, mode?: number): void {
  fs.copyFileSync(from, to, mode);
  markNew(to);
}

/** Windows allows opening a directory for writing. */
export function openSync(path: string, flags: string | number = "r", mode?: number): number {
  const writes =
    typeof flags === "number" ? (flags & (fs.constants.O_WRONLY | fs.constants.O_RDWR)) !== 0 : flags !== "r";
  if (process.platform === "win32" && writes && isDirectory(path) === true) throw refusal("EISDIR", "open", path);
  return fs.openSync(path, flags, mode);
}

export function truncateSync(path: string, length?: number): void {
  const file = openSync(path, "r+");
  try {
    fs.ftruncateSync(file, length);
  } finally {
    fs.closeSync(file);
  }
}

/** macOS and Windows report EPERM for a directory. */
export function unlinkSync(path: string): void {
  try {
    fs.unlinkSync(path);
  } catch (error) {
    throw (error as NodeJS.ErrnoException).code === "EPERM" && isDirectory(path) === true
      ? refusal("EISDIR", "unlink", path)
      : error;
  }
}

/** Windows reports ENOENT for a regular file. */
export function rmdirSync(path: string): void {
  try {
    fs.rmdirSync(path);
  } catch (error) {
    throw isDirectory(path) === false ? refusal("ENOTDIR", "rmdir", path) : error;
  }
}

/** If symbolic links are stored as files, their entries are still reported as links. */
export function readdirSync(
  path: string,
  options?: { readonly withFileTypes?: boolean },
): readonly (string | fs.Dirent)[] {
  const entries: readonly (string | fs.Dirent)[] = fs.readdirSync(path, options as never);
  for (const entry of linksAreFiles ? entries : []) {
    if (
      typeof entry !== "string" &&
      lstatSync(join(path, entry.name), { throwIfNoEntry: false })?.isSymbolicLink() === true
    )
      Object.assign(entry, { isFile: () => false, isSymbolicLink: () => true });
  }
  return entries;
}
