/**
 * For paths that a program has put together itself, such as those below a data-dir. A link on the way is followed as its host would: the
 * machine would follow it above the host's root, or on Windows not at all. Paths that lie on no host stay as they are.
 */
import { basename, dirname, join, resolve } from "node:path";
import { followLinks, placesBelow } from "../node/follow-links.ts";
import { Owners } from "./owners.ts";

/** @returns the real path of what `path` leads to */
export function withinHost(path: string): string {
  const whole = resolve(path);
  const root = Owners.around(whole)?.root;
  if (root === undefined) return path;
  const places = placesBelow(root);
  return followLinks(places.shown(whole), "/", places);
}

/** The same for the name itself, which may be a link: what is renamed or removed. */
export function nameWithinHost(path: string): string {
  const [folder, followed] = [dirname(path), withinHost(dirname(path))];
  return followed === folder ? path : join(followed, basename(path));
}
