/**
 * A path of a tree whose folders lie somewhere else, resolved name by name. Links are followed in the tree's own names, so that
 * nothing which a user or a program writes there can lead out of it.
 */
import { posix, sep } from "node:path";
import { lstatSync, readlinkSync } from "../../ground/platform/node/links.ts";

const LINKS_MAX = 40;

class TreePathError extends Error {
  readonly code = "ELOOP";
}

export interface Places {
  /** The real path of these names below the tree's root. */
  placeOf(parts: readonly string[]): string;
  /** A link's target in the tree's names. */
  shown(target: string): string;
}

/** @returns the real path of what `name` leads to, whether it is there or not */
export function followLinks(name: string, cwd: string, places: Places): string {
  let pending = posix.resolve("/", cwd, name.replaceAll(sep, "/")).split("/").filter(Boolean);
  let done: string[] = [];
  let links = 0;
  while (pending.length > 0) {
    const [next, ...rest] = pending as [string, ...string[]];
    pending = rest;
    if (next === "..") {
      done.pop();
      continue;
    }
    if (next === ".") continue;
    const target = linkAt(places.placeOf([...done, next]));
    if (target === undefined) {
      done.push(next);
      continue;
    }
    if (++links > LINKS_MAX) throw new TreePathError(`too many levels of symbolic links: ${name}`);
    const seen = places.shown(target).replaceAll(sep, "/");
    if (seen.startsWith("/")) done = [];
    pending = [...seen.split("/").filter(Boolean), ...pending];
  }
  return places.placeOf(done);
}

/** undefined when there is no link */
function linkAt(path: string): string | undefined {
  try {
    if (lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() !== true) return undefined;
  } catch (error) {
    // below a file there is nothing
    if ((error as NodeJS.ErrnoException).code === "ENOTDIR") return undefined;
    throw error;
  }
  return readlinkSync(path);
}
