/**
 * Updates the destination to match the sender's tree. A symbolic link at the destination is replaced, never written
 * through.
 */
import { randomBytes } from "node:crypto";
import { dirname, join, posix } from "node:path";
import { shownName, storedName } from "../../../../base/platform/node/file-names.ts";
import * as fs from "../../../../base/platform/permissions/fs.ts";
import type { ProgramIo } from "../../../../programs/program.ts";
import type { HostFiles } from "../../../world.ts";
import { targetFor, targetOf } from "../../shared/file-lookup.ts";
import type { Filters } from "./filters.ts";
import type { Options } from "./options.ts";
import type { Report } from "./report.ts";
import type { Entry } from "./sender.ts";

export interface Destination {
  readonly files: HostFiles;
  /** the path on the destination host */
  readonly directory: string;
  /** maps a source file's owner by name, because another host may number its users differently */
  ownerOf(stats: fs.Stats): { readonly uid: number; readonly gid: number };
}

const seconds = ({ mtimeMs }: fs.Stats): number => Math.floor(mtimeMs / 1000);

function statsAt(real: string): fs.Stats | undefined {
  try {
    return fs.lstatSync(real, { throwIfNoEntry: false });
  } catch {
    // a later write to this path reports the error
    return undefined;
  }
}

/** Sorts files before directories, then by name. */
function inOrder<T>(all: Iterable<readonly [string, T]>, isDirectory: (one: T) => boolean): (readonly [string, T])[] {
  return [...all].sort(
    ([a, one], [b, other]) =>
      Number(isDirectory(one)) - Number(isDirectory(other)) || Buffer.from(a).compare(Buffer.from(b)),
  );
}

export class Receiver {
  private readonly dry: boolean;

  constructor(
    private readonly options: Options,
    private readonly filters: Filters,
    private readonly report: Report,
    private readonly to: Destination,
    private readonly io: ProgramIo,
  ) {
    this.dry = options.has("dry-run");
  }

  /** @param there what existed at `real` before this run */
  async take(entry: Entry, real: string, there: fs.Stats | undefined): Promise<void> {
    const { options, report } = this;
    const { path, stats } = entry;
    await this.io.job?.heed();
    if (!stats.isDirectory()) report.bytes.total += stats.size;
    if (stats.isSymbolicLink() && !options.keeps("links")) return report.remark(`skipping non-regular file "${path}"`);
    if (
      there === undefined
        ? options.has("existing") && path !== ""
        : options.has("ignore-existing") && !stats.isDirectory()
    )
      return;
    if (there !== undefined && there.isDirectory() !== stats.isDirectory()) {
      if (!this.makeWay(entry, real, there)) return;
      there = undefined;
    }
    if (stats.isDirectory()) return this.directory(entry, real, there);
    if (
      stats.isFile() &&
      (!options.takesSize(stats.size) ||
        (options.has("update") && there?.isFile() === true && seconds(there) > seconds(stats)))
    )
      return;
    const isThere = report.trying("receiver", `open "${this.to.files.shown(real)}" failed`, () =>
      stats.isFile() ? this.file(entry, real, there) : this.link(entry, real, there),
    );
    // if the file was copied onto itself, the source is the only copy
    if (isThere && options.has("remove-source-files") && !this.dry && entry.real !== real)
      report.trying("sender", `sender failed to remove ${path}`, () => fs.unlinkSync(entry.real));
  }

  /** @param isNew the directory does not exist, because this is a dry run */
  async takeAll(entries: ReadonlyMap<string, Entry>, real: string, isNew: boolean): Promise<void> {
    for (const [name, entry] of inOrder(entries, ({ stats }) => stats.isDirectory())) {
      const place = join(real, storedName(name));
      await this.take(entry, place, isNew && this.dry ? undefined : statsAt(place));
    }
  }

  private async directory(entry: Entry, real: string, there: fs.Stats | undefined): Promise<void> {
    const { report } = this;
    const shown = this.to.files.shown(real);
    // do not delete after a read error: the files may only appear to be missing from the source
    if (there !== undefined && entry.isWhole && this.options.deletes && !report.failed)
      this.empty(entry.path, real, (name) => entry.within.has(name));
    const before = there ?? this.earlier(entry, (found) => found.isDirectory())?.stats;
    report.item(`${entry.path || "."}/`, before === undefined ? "cd" : ".d", before && this.differences(entry, before));
    if (
      !this.dry &&
      statsAt(real) === undefined &&
      !report.trying("generator", `recv_generator: mkdir "${shown}" failed`, () => fs.mkdirSync(real))
    )
      return;
    await this.takeAll(entry.within, real, there === undefined);
    report.trying("generator", `failed to set times on "${shown}"`, () => this.mark(entry, real, there));
  }

  private file(entry: Entry, real: string, found: fs.Stats | undefined): void {
    const { options, report } = this;
    const there = found?.isFile() === true ? found : undefined;
    if (there !== undefined && this.isSame(entry, real, there)) {
      report.item(entry.path, ".f", this.differences(entry, there));
      return this.mark(entry, real, there);
    }
    const twin =
      found === undefined
        ? this.earlier(
            entry,
            (one, place) => one.isFile() && this.isSame(entry, place, one) && this.differences(entry, one) === "",
          )
        : undefined;
    if (twin !== undefined) return this.dry ? undefined : fs.linkSync(twin.real, real);
    const bytes = `${options.has("checksum") ? "c" : ""}${there?.size === entry.stats.size ? "" : "s"}${options.keeps("times") ? "" : "T"}`;
    report.item(entry.path, ">f", there && `${bytes}${this.differences(entry, there)}`);
    if (this.dry) return;
    // write to a temporary name first, so that hard links to the old file, as in an earlier backup, keep their data
    const passing =
      options.has("inplace") && there !== undefined && options.backupSuffix === undefined
        ? real
        : join(dirname(real), `.rsync.${randomBytes(3).toString("hex")}`);
    try {
      fs.copyFileSync(entry.real, passing);
      this.mark(entry, passing, there);
      if (found !== undefined) this.keep(entry.path, real);
      if (passing !== real) fs.renameSync(passing, real);
    } finally {
      if (passing !== real && statsAt(passing) !== undefined) fs.unlinkSync(passing);
    }
    report.bytes.copied += entry.stats.size;
  }

  private link(entry: Entry, real: string, there: fs.Stats | undefined): void {
    const leads = targetOf(entry, entry.real);
    const isSame = (stats: fs.Stats, place: string): boolean =>
      stats.isSymbolicLink() && targetOf(this.to, place) === leads;
    if (there !== undefined && isSame(there, real)) return;
    if (this.earlier(entry, isSame) === undefined)
      this.report.item(`${entry.path} -> ${leads}`, "cL", there?.isSymbolicLink() === true ? "c" : undefined);
    if (this.dry) return;
    if (there !== undefined && !this.keep(entry.path, real)) fs.unlinkSync(real);
    fs.symlinkSync(targetFor(this.to, leads), real);
    if (this.options.keeps("times")) fs.lutimesSync(real, entry.stats.atime, entry.stats.mtime);
  }

  private isSame({ real: source, stats }: Entry, real: string, there: fs.Stats): boolean {
    if (there.size !== stats.size) return false;
    if (this.options.has("checksum")) return fs.readFileSync(source).equals(fs.readFileSync(real));
    return this.options.has("size-only") || (!this.options.has("ignore-times") && seconds(there) === seconds(stats));
  }

  /** The same path under a `--link-dest` directory, if that file matches. */
  private earlier(
    { path }: Entry,
    fits: (stats: fs.Stats, real: string) => boolean,
  ): { readonly real: string; readonly stats: fs.Stats } | undefined {
    for (const directory of this.options.values("link-dest")) {
      const real = this.beside(directory, path);
      const stats = statsAt(real);
      if (stats !== undefined && fits(stats, real)) return { real, stats };
    }
    return undefined;
  }

  /** @param directory relative to the destination */
  private beside(directory: string, path: string): string {
    const place = posix.resolve(this.to.directory, directory, path);
    return join(this.to.files.real(posix.dirname(place)), storedName(posix.basename(place)));
  }

  private keepsTime({ stats }: Entry): boolean {
    return this.options.keeps("times") && !(stats.isDirectory() && this.options.has("omit-dir-times"));
  }

  /** Differences in the preserved attributes: time, permissions, owner and group. */
  private differences(entry: Entry, there: fs.Stats): string {
    const { options } = this;
    const { uid, gid } = this.to.ownerOf(entry.stats);
    const differs = {
      t: this.keepsTime(entry) && seconds(there) !== seconds(entry.stats),
      p: options.keeps("perms") && (there.mode & 0o7777) !== options.mode(entry.stats.mode, entry.stats.isDirectory()),
      o: options.keeps("owner") && there.uid !== uid,
      g: options.keeps("group") && there.gid !== gid,
    };
    return Object.entries(differs)
      .flatMap(([mark, does]) => (does ? [mark] : []))
      .join("");
  }

  /** Without `-p`, an existing file keeps its permissions, and a new file gets the source's minus the umask. */
  private mark(entry: Entry, real: string, there: fs.Stats | undefined): void {
    if (this.dry) return;
    const { options } = this;
    const { uid, gid } = this.to.ownerOf(entry.stats);
    const own = options.mode(entry.stats.mode, entry.stats.isDirectory());
    const mode = options.keeps("perms")
      ? own
      : there === undefined
        ? own & 0o777 & ~(this.io.umask ?? 0o022)
        : there.mode & 0o7777;
    fs.keepOwner(real, { uid: options.keeps("owner") ? uid : -1, gid: options.keeps("group") ? gid : -1 });
    const now = fs.lstatSync(real);
    if ((now.mode & 0o7777) !== mode) fs.chmodSync(real, mode);
    if (this.keepsTime(entry) && seconds(now) !== seconds(entry.stats))
      fs.utimesSync(real, entry.stats.atime, entry.stats.mtime);
  }

  /** Renames a file to its backup if backups are enabled. @returns whether it was moved */
  private keep(path: string, real: string): boolean {
    const suffix = this.options.backupSuffix;
    if (suffix === undefined) return false;
    const directory = this.options.value("backup-dir");
    const aside =
      directory === undefined
        ? `${real}${storedName(suffix).replaceAll("/", "")}`
        : this.beside(directory, `${path}${suffix}`);
    fs.mkdirSync(dirname(aside), { recursive: true });
    fs.renameSync(real, aside);
    return true;
  }

  /** Removes a file that is in the way of a directory, or the reverse. @returns whether it was removed */
  private makeWay({ path, stats }: Entry, real: string, there: fs.Stats): boolean {
    const mayEmpty = this.options.deletes || this.options.has("force");
    if (there.isDirectory() && !this.empty(path, real, () => !mayEmpty)) {
      this.report.remark(`cannot delete non-empty directory: ${path}`);
      this.report.failure(`could not make way for new ${stats.isFile() ? "regular file" : "symlink"}: ${path}`);
      return false;
    }
    return this.remove(path, real, there);
  }

  private remove(path: string, real: string, there: fs.Stats): boolean {
    return this.report.trying(
      "generator",
      `delete_file: ${there.isDirectory() ? "rmdir" : "unlink"}(${path}) failed`,
      () => {
        if (this.dry) return;
        if (there.isDirectory()) fs.rmdirSync(real);
        else if (!this.keep(path, real)) fs.unlinkSync(real);
      },
    );
  }

  /** Deletes a directory's contents, except kept files, excluded files and backups. @returns whether it is now empty */
  private empty(directory: string, real: string, stays: (name: string) => boolean): boolean {
    const { options } = this;
    const suffix = options.has("backup-dir") ? undefined : options.backupSuffix;
    const found = fs.readdirSync(real).map((stored) => [stored, fs.lstatSync(join(real, stored))] as const);
    let isEmpty = true;
    for (const [stored, stats] of inOrder(found, (one) => one.isDirectory()).toReversed()) {
      const [path, place] = [posix.join(directory, shownName(stored)), join(real, stored)];
      const isSpared =
        (!options.has("delete-excluded") && this.filters.excludes(path, stats.isDirectory())) ||
        (suffix !== undefined && path.endsWith(suffix));
      const goes =
        !stays(shownName(stored)) &&
        !isSpared &&
        (!stats.isDirectory() || this.empty(path, place, () => false)) &&
        this.remove(path, place, stats);
      if (goes) this.report.deleted(`${path}${stats.isDirectory() ? "/" : ""}`);
      isEmpty &&= goes && (suffix === undefined || stats.isDirectory());
    }
    return isEmpty;
  }
}
