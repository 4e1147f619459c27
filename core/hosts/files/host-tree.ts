/** A host's files: a real folder under the lab's, out of which no path of the host leads. */
import { realpathSync } from "node:fs";
import { posix } from "node:path";
import { followLinks, type Places, placesBelow } from "../../base/platform/node/follow-links.ts";
import type { HostFiles } from "../../userland/world.ts";
import { withPlaceShown } from "./shown-place.ts";

/** Files as whoever stands there names them: those of a host, or those that a container sees. */
export interface FileTree extends HostFiles {
  /** Replaces real paths in a text, such as a log line, by what is known there. */
  shownText(text: string): string;
}

export class HostTree implements FileTree {
  readonly root: string;
  private readonly places: Places;

  /** @param root an existing folder @param beforeProc is told the names below /proc of a path that somebody is about to use */
  constructor(
    root: string,
    private readonly beforeProc?: (names: readonly string[]) => void,
  ) {
    // the system's own answer has no short names of Windows, such as RUNNER~1
    this.root = realpathSync.native(root);
    this.places = placesBelow(this.root);
  }

  real(name: string, cwd = "/"): string {
    if (this.beforeProc !== undefined && (name.includes("proc") || cwd.includes("proc"))) {
      const [, first, ...names] = posix.resolve("/", cwd, name).split("/");
      if (first === "proc") this.beforeProc(names);
    }
    return followLinks(name, cwd, this.places);
  }

  shown(real: string): string {
    return this.places.shown(real);
  }

  /** Replaces real paths in a text, such as a log line, by what the host's users know. */
  shownText(text: string): string {
    return withPlaceShown(text, this.root, "");
  }
}
