/** A host's files: a real folder under the lab's, out of which no path of the host leads. */
import { realpathSync } from "node:fs";
import { posix, sep } from "node:path";
import { shownName, storedName } from "../../ground/platform/node/file-names.ts";
import type { HostFiles } from "../shell/world.ts";
import { followLinks } from "./follow-links.ts";
import { withPlaceShown } from "./shown-place.ts";

/** Files as whoever stands there names them: those of a host, or those that a container sees. */
export interface FileTree extends HostFiles {
  /** Replaces real paths in a text, such as a log line, by what is known there. */
  shownText(text: string): string;
}

export class HostTree implements FileTree {
  readonly root: string;

  /** @param root an existing folder @param beforeProc is told the names below /proc of a path that somebody is about to use */
  constructor(
    root: string,
    private readonly beforeProc?: (names: readonly string[]) => void,
  ) {
    // the system's own answer has no short names of Windows, such as RUNNER~1
    this.root = realpathSync.native(root);
  }

  real(name: string, cwd = "/"): string {
    if (this.beforeProc !== undefined && (name.includes("proc") || cwd.includes("proc"))) {
      const [, first, ...names] = posix.resolve("/", cwd, name).split("/");
      if (first === "proc") this.beforeProc(names);
    }
    return followLinks(name, cwd, this);
  }

  placeOf(parts: readonly string[]): string {
    return [this.root, ...parts.map(storedName)].join(sep);
  }

  shown(real: string): string {
    if (real === this.root) return "/";
    return real.startsWith(this.root + sep) ? shownName(real.slice(this.root.length).replaceAll(sep, "/")) : real;
  }

  /** Replaces real paths in a text, such as a log line, by what the host's users know. */
  shownText(text: string): string {
    return withPlaceShown(text, this.root, "");
  }
}
