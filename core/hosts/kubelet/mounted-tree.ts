/** A container's file system: its own layer, which is deleted with it, and host directories at its volume mounts. */
import { posix, sep } from "node:path";
import { storedName } from "../../base/platform/node/file-names.ts";
import { followLinks } from "../../base/platform/node/follow-links.ts";
import type { FileTree } from "../files/host-tree.ts";
import { replaceRealPaths } from "../files/replace-real-paths.ts";

export interface Mount {
  /** the mount point in the container */
  readonly path: string;
  /** the real path of the mounted file or directory */
  readonly real: string;
}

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

  real(name: string, cwd = "/"): string {
    return followLinks(name, cwd, {
      placeOf: (parts) => this.placeOf(parts),
      shown: (target) => this.host.shown(target),
    });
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

  private placeOf(parts: readonly string[]): string {
    const path = `/${parts.join("/")}`;
    const mount = this.mounts.find(
      (one) => path === one.path || path.startsWith(one.path === "/" ? "/" : `${one.path}/`),
    );
    if (mount === undefined) return [this.root, ...parts.map(storedName)].join(sep);
    const below = parts.slice(mount.path.split("/").filter(Boolean).length);
    return [mount.real, ...below.map(storedName)].join(sep);
  }
}

function isIn(real: string, folder: string): boolean {
  return real === folder || real.startsWith(folder + sep);
}
