/** Collects the sources into one tree, in the layout that the destination will have. */
import { join, posix } from "node:path";
import { shownName, storedName } from "../../../../base/platform/node/file-names.ts";
import { lstatSync, readdirSync, type Stats, statSync } from "../../../../base/platform/permissions/fs.ts";
import type { HostFiles } from "../../../world.ts";
import type { Filters } from "./filters.ts";
import type { Options } from "./options.ts";
import type { Report } from "./report.ts";

export interface Entry {
  /** relative to the destination; "" is the destination itself */
  readonly path: string;
  readonly real: string;
  /** the files of the source host */
  readonly files: HostFiles;
  readonly stats: Stats;
  /** children by name */
  readonly within: Map<string, Entry>;
  /** for a directory: `within` is complete, so other files at the destination may be deleted */
  isWhole: boolean;
}

/** No path may escape the destination. */
const namesOf = (path: string): string[] => path.split("/").filter((name) => !["", ".", ".."].includes(name));

export class Sender {
  /** the source whose contents are copied, if any */
  top: Entry | undefined;
  readonly entries = new Map<string, Entry>();

  constructor(
    private readonly options: Options,
    private readonly filters: Filters,
    private readonly report: Report,
  ) {}

  /**
   * @param source an absolute host path
   * @param kept the trailing part of that path, which `-R` recreates at the destination
   */
  add(files: HostFiles, source: string, kept: string | undefined): void {
    const { options } = this;
    const contents = /(^|\/)\.{0,2}$/.test(source);
    const names = kept === undefined ? (contents ? [] : [posix.basename(source)]) : namesOf(kept);
    this.report.trying("sender", `${contents ? "change_dir" : "link_stat"} "${posix.resolve(source)}" failed`, () => {
      // a symlink is copied as a link, unless it has a trailing slash
      const place = contents
        ? files.real(source)
        : join(files.real(posix.dirname(source)), storedName(posix.basename(source)));
      const found = this.entryAt(files, names.join("/"), place);
      const isDirectory = found.stats.isDirectory();
      if (isDirectory && !options.keeps("recursive") && !options.has("dirs") && !options.has("files-from"))
        return this.report.remark(`skipping directory ${found.path || "."}`);
      if (names.length > 0 && this.filters.excludes(found.path, isDirectory)) return;
      let siblings = this.entries;
      for (const [at, name] of names.slice(0, -1).entries()) {
        const above = posix.join(source, "../".repeat(names.length - 1 - at));
        siblings = this.enter(
          siblings,
          name,
          this.entryAt(files, names.slice(0, at + 1).join("/"), files.real(above)),
        ).within;
      }
      const entry =
        names.length === 0
          ? (this.top ??= { ...found, within: this.entries })
          : this.enter(siblings, names.at(-1)!, found);
      if (isDirectory && (contents || options.keeps("recursive"))) this.read(files, entry, found.real, []);
    });
  }

  /** Removes directories that contain no files. */
  prune(entries = this.entries): void {
    for (const [name, { stats, within }] of entries) {
      this.prune(within);
      if (stats.isDirectory() && within.size === 0) entries.delete(name);
    }
  }

  /** If two sources have the same name, the first wins. */
  private enter(siblings: Map<string, Entry>, name: string, entry: Entry): Entry {
    if (!siblings.has(name)) siblings.set(name, entry);
    return siblings.get(name)!;
  }

  private entryAt(files: HostFiles, path: string, place: string): Entry {
    const follows = this.options.has("copy-links");
    // resolve symlinks within the host, so that none escapes it
    const real = follows ? files.real(files.shown(place)) : place;
    return { path, real, files, stats: follows ? statSync(real) : lstatSync(real), within: new Map(), isWhole: false };
  }

  /** @param above real paths of the ancestor directories, to detect symlink loops */
  private read(files: HostFiles, directory: Entry, real: string, above: readonly string[]): void {
    if (above.includes(real))
      return this.report.failure(
        `rsync: [sender] readlink_stat("${directory.path}") failed: Too many levels of symbolic links (40)`,
      );
    this.report.trying("sender", `opendir "${files.shown(real)}" failed`, () => {
      for (const stored of readdirSync(real)) {
        const [name, place] = [shownName(stored), join(real, stored)];
        this.report.trying("sender", `readlink_stat("${files.shown(place)}") failed`, () => {
          const found = this.entryAt(files, posix.join(directory.path, name), place);
          if (this.filters.excludes(found.path, found.stats.isDirectory())) return;
          const entry = this.enter(directory.within, name, found);
          if (found.stats.isDirectory() && this.options.keeps("recursive"))
            this.read(files, entry, found.real, [...above, real]);
        });
      }
      directory.isWhole = true;
    });
  }
}
