/** A container's file system: its own layer, which is deleted with it, and host directories at its volume mounts. */
import { posix, sep } from "node:path";
import { followLinks, type Mount, pathMappingWith } from "../../base/platform/node/follow-links.ts";
import type { FileTree } from "../files/host-tree.ts";
import { replaceRealPaths } from "../files/replace-real-paths.ts";

export class MountedTree implements FileTree {
  /** Deepest first, so that the innermost mount matches a path. */
  readonly mounts: readonly Mount[];

  /**
   * @param root the real directory of the container's own layer
   * @param host the host's file system; absolute symlinks may use its paths
   */
  constructor(
    readonly root: string,
    mounts: readonly Mount[],
    private readonly host: FileTree,
  ) {
    this.mounts = mounts
      .map((one) => ({ ...one, path: posix.resolve("/", one.path) }))
      .sort((a, b) => b.path.length - a.path.length);
  }

  get hostRoot(): string {
    return this.host.root;
  }

  real(name: string, cwd = "/"): string {
    return followLinks(
      name,
      cwd,
      pathMappingWith(this.root, this.mounts, (target) => this.host.shown(target)),
    );
  }

  shown(real: string): string {
    // If mounts are nested on the host, use the innermost one.
    const mount = this.mounts.filter((one) => isIn(real, one.real)).sort((a, b) => b.real.length - a.real.length)[0];
    if (mount !== undefined) return posix.join(mount.path, real.slice(mount.real.length).replaceAll(sep, "/"));
    if (isIn(real, this.root)) return real === this.root ? "/" : real.slice(this.root.length).replaceAll(sep, "/");
    return real;
  }

  shownText(text: string): string {
    let shown = text;
    const places = [...this.mounts.map(({ path, real }) => ({ path, real })), { path: "", real: this.root }].sort(
      (a, b) => b.real.length - a.real.length,
    );
    for (const { path, real } of places) shown = replaceRealPaths(shown, real, path);
    return shown;
  }
}

function isIn(real: string, directory: string): boolean {
  return real === directory || real.startsWith(directory + sep);
}
