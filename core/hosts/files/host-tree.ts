/** A host's file system: a real directory inside the lab directory. No host path resolves outside it. */
import { realpathSync } from "node:fs";
import { posix } from "node:path";
import { followLinks, type PathMapping, pathMappingUnder } from "../../base/platform/node/follow-links.ts";
import type { HostFiles } from "../../userland/world.ts";
import { replaceRealPaths } from "./replace-real-paths.ts";
import { addHostRoot } from "../../base/platform/confinement/roots.ts";

/** The file system of a host, or of a container. */
export interface FileTree extends HostFiles {
  /** Replaces real paths in a text, such as a log line, with the paths seen in this file system. */
  shownText(text: string): string;
}

export class HostTree implements FileTree {
  readonly root: string;
  private readonly places: PathMapping;

  /**
   * @param root an existing directory
   * @param beforeProc called with the components under /proc of a path that is about to be used
   */
  constructor(
    root: string,
    private readonly beforeProc?: (names: readonly string[]) => void,
  ) {
    // The native call expands Windows short names, such as RUNNER~1.
    this.root = realpathSync.native(root);
    addHostRoot(this.root);
    this.places = pathMappingUnder(this.root);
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

  /** Replaces real paths in a text, such as a log line, with host paths. */
  shownText(text: string): string {
    return replaceRealPaths(text, this.root, "");
  }
}
