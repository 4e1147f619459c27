/**
 * Encodes file names that are valid on a lab host but not on Windows, such as backup-12:00:00.db. On Windows, each
 * invalid character is stored as its counterpart in Unicode's private use area, as Cygwin and WSL do. Encoding a stored
 * name leaves it unchanged.
 */
import { join } from "node:path";

const isWindows = process.platform === "win32";
const TWINS = 0xf0_00;
/** Forbidden characters, a trailing dot or space, and the first letter of a device name. */
const REFUSED = /[<>:"|?*\\]|[^ -\uffff]|[. ]$|^(?=(?:con|prn|aux|nul|com\d|lpt\d) *(?:\.|$))./gi;

export function storedName(name: string): string {
  return isWindows && name !== "." && name !== ".."
    ? name.replace(REFUSED, (one) => String.fromCharCode(TWINS + one.charCodeAt(0)))
    : name;
}

/**
 * Decodes a name, or a path with slashes. Only what `storedName` produces is decoded, so no character becomes a slash
 * or "..".
 */
export function shownName(stored: string): string {
  if (!isWindows) return stored;
  return stored.replace(/[^/]+/g, (name) => {
    const shown = name.replace(/[\uf001-\uf07f]/g, (one) => String.fromCharCode(one.charCodeAt(0) - TWINS));
    return storedName(shown) === name ? shown : name;
  });
}

/** The real path of the slash-separated `path` under a real directory. */
export function storedPath(directory: string, path: string): string {
  return join(directory, ...path.split("/").map(storedName));
}
