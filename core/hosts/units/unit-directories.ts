/**
 * A host's unit directories (systemd.unit(5)): the administrator's directory overrides the distribution's, drop-ins
 * extend units, symlinks under a target enable them, and symlinks to /dev/null mask them.
 */
import { namesAt, unlessPathConflict } from "../../base/platform/node/path-conflicts.ts";
import type { HostTree } from "../files/host-tree.ts";
import {
  lstatSync,
  mkdirSync,
  readFileSync,
  rmSync,
  type Stats,
  symlinkSync,
} from "../../base/platform/confinement/fs.ts";

const OWN = "/etc/systemd/system";
const VENDOR = "/usr/lib/systemd/system";
/** Units created by systemd-run. */
export const TRANSIENT = "/run/systemd/transient";
export const KINDS = /\.(service|timer)$/;

export interface UnitSource {
  /** as the host sees it */
  readonly file: string;
  readonly text: string;
  readonly dropIns: readonly { readonly file: string; readonly text: string }[];
  readonly masked: boolean;
}

export class UnitDirectories {
  constructor(private readonly tree: HostTree) {
    unlessPathConflict(() => mkdirSync(tree.real(OWN), { recursive: true }));
  }

  /** The units that have a file, sorted by name. */
  names(): string[] {
    const found = [OWN, TRANSIENT, VENDOR]
      .flatMap((directory) => namesAt(this.tree, directory))
      .filter((name) => KINDS.test(name));
    return [...new Set(found)].sort();
  }

  /** undefined if the unit has no file */
  read(name: string): UnitSource | undefined {
    for (const directory of [OWN, TRANSIENT, VENDOR]) {
      const file = `${directory}/${name}`;
      if (this.masks(file)) return { file, text: "", dropIns: [], masked: true };
      const text = this.text(file);
      if (text !== undefined) return { file, text, dropIns: this.dropIns(name), masked: false };
    }
    return undefined;
  }

  /** Reads a unit file at any path, with the drop-ins next to it or in the unit directories. */
  readAt(file: string): UnitSource | undefined {
    const [directory, name] = [file.slice(0, file.lastIndexOf("/")), file.slice(file.lastIndexOf("/") + 1)];
    const text = this.text(file);
    return text === undefined ? undefined : { file, text, dropIns: this.dropIns(name, directory), masked: false };
  }

  /** Deletes a transient unit's file or, without a name, all those left from the host's last run. */
  forget(name = ""): void {
    unlessPathConflict(() => rmSync(`${this.tree.real(TRANSIENT)}/${name}`, { recursive: true, force: true }));
  }

  enabled(name: string): boolean {
    return this.wants().some((directory) => this.isThere(`${directory}/${name}`));
  }

  /** Links the unit under these targets. @returns the created links, as host paths */
  enable(name: string, file: string, targets: readonly string[]): string[] {
    const made: string[] = [];
    for (const target of targets) {
      const directory = `${OWN}/${target}.wants`;
      mkdirSync(this.tree.real(directory), { recursive: true });
      if (this.isThere(`${directory}/${name}`)) continue;
      symlinkSync(file.startsWith(`${OWN}/`) ? `../${name}` : file, `${this.tree.real(directory)}/${name}`);
      made.push(`${directory}/${name}`);
    }
    return made;
  }

  /** @returns the links that were removed */
  disable(name: string): string[] {
    const links = this.wants()
      .map((directory) => `${directory}/${name}`)
      .filter((link) => this.isThere(link));
    for (const link of links) rmSync(this.place(link), { force: true });
    return links;
  }

  /** @returns whether anything changed, or an error message if the administrator's own file is in the way */
  mask(name: string, masked: boolean): boolean | string {
    const file = `${OWN}/${name}`;
    if (this.masks(file) === masked) return false;
    if (!masked) {
      rmSync(this.place(file));
      return true;
    }
    if (this.isThere(file)) return `File '${file}' already exists.`;
    symlinkSync("/dev/null", this.place(file));
    return true;
  }

  private dropIns(name: string, beside = OWN): UnitSource["dropIns"] {
    const kind = `${name.slice(name.lastIndexOf(".") + 1)}.d`;
    // A file in a higher-priority directory hides one with the same name.
    const files = new Map<string, string>();
    for (const directory of [
      `${VENDOR}/${kind}`,
      `${OWN}/${kind}`,
      `${VENDOR}/${name}.d`,
      `${OWN}/${name}.d`,
      `${beside}/${name}.d`,
    ]) {
      for (const entry of namesAt(this.tree, directory))
        if (entry.endsWith(".conf")) files.set(entry, `${directory}/${entry}`);
    }
    return [...files.keys()].sort().flatMap((entry) => {
      const file = files.get(entry)!;
      const text = this.text(file);
      return text === undefined ? [] : [{ file, text }];
    });
  }

  private wants(): string[] {
    return namesAt(this.tree, OWN)
      .filter((name) => /\.(wants|requires)$/.test(name))
      .map((name) => `${OWN}/${name}`);
  }

  private masks(file: string): boolean {
    return (
      this.stat(file)?.isSymbolicLink() === true &&
      unlessPathConflict(() => this.tree.real(file) === this.tree.real("/dev/null")) === true
    );
  }

  private isThere(file: string): boolean {
    return this.stat(file) !== undefined;
  }

  private stat(file: string): Stats | undefined {
    return unlessPathConflict(() => lstatSync(this.place(file), { throwIfNoEntry: false }));
  }

  /** The real path of a file, without following a symlink in its last component. */
  private place(file: string): string {
    const slash = file.lastIndexOf("/");
    return `${this.tree.real(file.slice(0, slash))}/${file.slice(slash + 1)}`;
  }

  private text(file: string): string | undefined {
    return unlessPathConflict(() => {
      const path = this.tree.real(file);
      return lstatSync(path, { throwIfNoEntry: false })?.isFile() === true ? readFileSync(path, "utf8") : undefined;
    });
  }
}
