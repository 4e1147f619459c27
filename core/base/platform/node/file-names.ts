/**
 * Names that a host may give its files and Windows refuses, such as backup-12:00:00.db. There each character that is in the way is stored as
 * its twin in Unicode's private area, as Cygwin and WSL do. A stored name stands for itself too.
 */
import { join } from "node:path";

const isWindows = process.platform === "win32";
const TWINS = 0xf0_00;
/** Forbidden characters, a dot or blank at the end, and the first letter of a device's name. */
const REFUSED = /[<>:"|?*\\]|[^ -\uffff]|[. ]$|^(?=(?:con|prn|aux|nul|com\d|lpt\d) *(?:\.|$))./gi;

export function storedName(name: string): string {
  return isWindows && name !== "." && name !== ".."
    ? name.replace(REFUSED, (one) => String.fromCharCode(TWINS + one.charCodeAt(0)))
    : name;
}

/** Of a name, or a path with slashes. Only what `storedName` writes is read back: no twin becomes a slash or "..". */
export function shownName(stored: string): string {
  if (!isWindows) return stored;
  return stored.replace(/[^/]+/g, (name) => {
    const shown = name.replace(/[\uf001-\uf07f]/g, (one) => String.fromCharCode(one.charCodeAt(0) - TWINS));
    return storedName(shown) === name ? shown : name;
  });
}

/** The real path of `path`, which has slashes, below a real folder. */
export function storedPath(folder: string, path: string): string {
  return join(folder, ...path.split("/").map(storedName));
}
