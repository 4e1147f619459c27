/**
 * Symbolic links in a lab directory, with the function names of node:fs. On Windows, creating one requires a privilege
 * that most users lack, so a link is stored as a small file with a marker and its target. The lab resolves its hosts'
 * links itself anyway.
 */
import * as fs from "node:fs";

export const linksAreFiles = process.platform === "win32";

/** Contains a NUL byte, which no text file has. */
const MARK = "!<symlink>\0";
const TARGET_BYTES_MAX = 1024;

export function symlinkSync(target: string, path: string): void {
  if (linksAreFiles) fs.writeFileSync(path, MARK + target, { flag: "wx" });
  else fs.symlinkSync(target, path);
}

export function readlinkSync(path: string): string {
  return (linksAreFiles ? targetIn(path, fs.lstatSync(path)) : undefined) ?? fs.readlinkSync(path);
}

export function lstatSync(path: string): fs.Stats;
export function lstatSync(path: string, options: { readonly throwIfNoEntry: false }): fs.Stats | undefined;
export function lstatSync(path: string, options?: { readonly throwIfNoEntry: false }): fs.Stats | undefined {
  const stats = options === undefined ? fs.lstatSync(path) : fs.lstatSync(path, options);
  if (!linksAreFiles || stats === undefined || targetIn(path, stats) === undefined) return stats;
  return Object.assign(stats, { mode: fs.constants.S_IFLNK | 0o777, size: stats.size - MARK.length });
}

function targetIn(path: string, stats: fs.Stats): string | undefined {
  if (!stats.isFile() || stats.size <= MARK.length || stats.size > MARK.length + TARGET_BYTES_MAX) return undefined;
  try {
    const text = fs.readFileSync(path, "utf8");
    return text.startsWith(MARK) ? text.slice(MARK.length) : undefined;
  } catch {
    return undefined; // deleted or in use; a later open reports the error
  }
}
