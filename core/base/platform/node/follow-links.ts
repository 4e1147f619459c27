/**
 * Resolves a path, component by component, in a virtual tree whose directories are stored elsewhere. Symbolic links are
 * resolved within the tree, so no link that a user or program creates can escape it.
 */
import type { Stats } from "node:fs";
import { posix, sep } from "node:path";
import { shownName, storedName } from "./file-names.ts";
import { lstatSync, readlinkSync } from "./links.ts";

const LINKS_MAX = 40;

class TreePathError extends Error {
  readonly code = "ELOOP";
}

export interface PathMapping {
  /** The real path of these components under the tree's root. */
  placeOf(parts: readonly string[]): string;
  /** A link's target as a path in the tree. */
  shown(target: string): string;
}

/** The mapping of a tree that is stored in one real directory. */
export function pathMappingUnder(root: string): PathMapping {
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

export interface Mount {
  /** the mount point in the container, absolute and normalized */
  readonly path: string;
  /** the real path of the mounted file or directory */
  readonly real: string;
}

/**
 * The mapping of a container's tree.
 * @param mounts deepest first, so that the innermost mount matches a path
 */
export function pathMappingWith(root: string, mounts: readonly Mount[], shown: PathMapping["shown"]): PathMapping {
  return {
    placeOf(parts) {
      const path = `/${parts.join("/")}`;
      const mount = mounts.find((one) => path === one.path || path.startsWith(one.path === "/" ? "/" : `${one.path}/`));
      const below = parts.slice(mount?.path.split("/").filter(Boolean).length ?? 0);
      return [mount?.real ?? root, ...below.map(storedName)].join(sep);
    },
    shown,
  };
}

/** @returns the real path that `name` resolves to, whether or not it exists */
export function followLinks(name: string, cwd: string, places: PathMapping): string {
  let pending = posix.resolve("/", cwd, name).split("/").filter(Boolean);
  let done: string[] = [];
  let links = 0;
  /** a real path that does not exist; paths under it need no disk access */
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
    // a path under a regular file does not exist
    if ((error as NodeJS.ErrnoException).code === "ENOTDIR") return undefined;
    throw error;
  }
}
