/** Calls of node:fs whose outcome depends on the system or on node's version. A lab's hosts are Linux everywhere, and these answer so. */
import fs from "node:fs";
import { join } from "node:path";
import { linksAreFiles, lstatSync } from "./links.ts";

const WORDS = { EISDIR: "illegal operation on a directory", ENOTDIR: "not a directory" } as const;

const refusal = (code: keyof typeof WORDS, syscall: string, path: string): Error =>
  Object.assign(new Error(`${code}: ${WORDS[code]}, ${syscall} '${path}'`), { code, syscall, path });

/** undefined: nothing is there */
function isFolder(path: string): boolean | undefined {
  try {
    return fs.lstatSync(path).isDirectory();
  } catch {
    return undefined;
  }
}

/** A copy is new, and scripts keep or delete backups by their age. Windows, and the later versions of node everywhere, give it the source's times. */
export function markNew(copy: string): void {
  const stats = fs.lstatSync(copy);
  // the kernel's clock for files is a little behind: by node's, a copy would be newer than what is written next
  const now = process.platform === "win32" ? Date.now() : stats.ctimeMs;
  if (stats.isFile() && stats.mtimeMs !== now) fs.utimesSync(copy, now / 1000, now / 1000);
}

export function copyFileSync(from: string, to: string, mode?: number): void {
  fs.copyFileSync(from, to, mode);
  markNew(to);
}

/** Windows lets a folder be opened for writing. */
export function openSync(path: string, flags: string | number = "r", mode?: number): number {
  const writes =
    typeof flags === "number" ? (flags & (fs.constants.O_WRONLY | fs.constants.O_RDWR)) !== 0 : flags !== "r";
  if (process.platform === "win32" && writes && isFolder(path) === true) throw refusal("EISDIR", "open", path);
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

/** macOS and Windows say of a folder that it is not permitted. */
export function unlinkSync(path: string): void {
  try {
    fs.unlinkSync(path);
  } catch (error) {
    throw (error as NodeJS.ErrnoException).code === "EPERM" && isFolder(path) === true
      ? refusal("EISDIR", "unlink", path)
      : error;
  }
}

/** Windows says of a file that it is not there. */
export function rmdirSync(path: string): void {
  try {
    fs.rmdirSync(path);
  } catch (error) {
    throw isFolder(path) === false ? refusal("ENOTDIR", "rmdir", path) : error;
  }
}

/** Where links are files, their entries tell of links all the same. */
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
