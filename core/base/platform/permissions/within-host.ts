/**
 * Resolves paths that a program builds itself, such as those under a data directory. Symbolic links are followed as the
 * lab host would; the OS would follow them out of the host's root, or on Windows not at all. Paths outside all hosts
 * are unchanged.
 */
import { basename, dirname, join, resolve } from "node:path";
import { followLinks, pathMappingUnder } from "../node/follow-links.ts";
import { Owners } from "./owners.ts";

/** @returns the real path that `path` resolves to */
export function withinHost(path: string): string {
  const whole = resolve(path);
  const root = Owners.around(whole)?.root;
  if (root === undefined) return path;
  const places = pathMappingUnder(root);
  return followLinks(places.shown(whole), "/", places);
}

/** Like `withinHost`, but does not follow a link in the last component. Use it to rename or remove. */
export function nameWithinHost(path: string): string {
  const [directory, followed] = [dirname(path), withinHost(dirname(path))];
  return followed === directory ? path : join(followed, basename(path));
}
