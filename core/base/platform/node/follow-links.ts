/**
 * A path of a tree whose folders lie somewhere else, resolved name by name. Links are followed in the tree's own names, so that
 * nothing which a user or a program writes there can lead out of it.
 */
import type { Stats } from "node:fs";
import { posix, sep } from "node:path";
import { shownName, storedName } from "./file-names.ts";
import { lstatSync, readlinkSync } from "./links.ts";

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

/** Of a tree that is one real folder. */
export function placesBelow(root: string): Places {
  return {
    placeOf: (parts) => [root, ...parts.map(storedName)].join(sep),
    shown: (real) =>
      real === root
        ? "/"
        : real.startsWith(root + sep)
          ? shownName(real.slice(root.length).replaceAll(sep, "/"))
          : real,
  };
}

/** @returns the real path of what `name` leads to, whether it is there or not */
export function followLinks(name: string, cwd: string, places: Places): string {
  let pending = posix.resolve("/", cwd, name).split("/").filter(Boolean);
  let done: string[] = [];
  let links = 0;
  /** a real path that is not there: below it the disk is not asked */
  let missing: string | undefined;
  while (pending.length > 0) {
    const [next, ...rest] = pending as [string, ...string[]];
    pending = rest;
    if (next === "..") {
      done.pop();
      continue;
    }
    if (next === ".") continue;
    const place = places.placeOf([...done, next]);
    const found = missing !== undefined && place.startsWith(missing + sep) ? undefined : entryAt(place);
    if (found === undefined) missing = place;
    if (found?.isSymbolicLink() !== true) {
      done.push(next);
      continue;
    }
    if (++links > LINKS_MAX) throw new TreePathError(`too many levels of symbolic links: ${name}`);
    const seen = places.shown(readlinkSync(place));
    if (seen.startsWith("/")) done = [];
    pending = [...seen.split("/").filter(Boolean), ...pending];
  }
  return places.placeOf(done);
}

function entryAt(path: string): Stats | undefined {
  try {
    return lstatSync(path, { throwIfNoEntry: false });
  } catch (error) {
    // below a file there is nothing
    if ((error as NodeJS.ErrnoException).code === "ENOTDIR") return undefined;
    throw error;
  }
}
