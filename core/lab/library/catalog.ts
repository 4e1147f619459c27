/**
 * The lab library on disk: one subdirectory per lab. These operations are for labs that are not open, and take the
 * lab's lock where that matters. Nothing outside the library directory is ever deleted.
 */
import { randomBytes } from "node:crypto";
import { existsSync, lstatSync, mkdirSync, readdirSync, realpathSync, renameSync, rmSync } from "node:fs";
import { rm } from "node:fs/promises";
import { basename, join } from "node:path";
import { blockOf } from "../../hosts/addresses.ts";
import { CommandError } from "../../contract/backend.ts";
import {
  countHosts,
  type LabShape,
  type LabSummary,
  nameProblem,
  normalizeShape,
  type RealEtcdChoice,
  type RealEtcdRelease,
  shapeProblem,
} from "../../contract/labs/state.ts";
import { hasLab, type LabFile, LabDirectoryError, readLabFile, shapeOf, writeLabFile } from "./lab-file.ts";
import { isOpen, lockLab, wasLocked } from "./lab-lock.ts";
import { ARCHIVE_EXTENSION, ArchiveError, openArchive, saveArchive, removePartialFiles } from "./archive.ts";
import { copyLab, isChild, sizeOnDisk } from "./copy-tree.ts";
import type { Progress } from "./progress.ts";
import { repairLinks } from "./host-links.ts";
import { settleHistory } from "../history/settle.ts";
import { checkSideFiles } from "../side-files.ts";
import { inspectChoices, type RealEtcdChoices } from "../real-etcd/choices.ts";
import { isSince37 } from "../../base/platform/etcd-versions.ts";

export interface CatalogOptions {
  /** the library directory; created if missing */
  readonly directory: string;
  /** the directory for saved labs */
  readonly saved: string;
  /** this program's version, for the manifests of saved labs */
  readonly version: string;
  readonly now: () => number;
  /** absent: no lab can run real etcd */
  readonly realEtcd?: RealEtcdChoices;
}

/** A lab summary without the window-specific fields. */
export type LabEntry = Omit<LabSummary, "shown" | "windows">;

export interface TemporaryDirectory {
  readonly path: string;
  remove(): Promise<void>;
}

const ID = /^[a-z0-9][a-z0-9-]{0,63}$/;
/** Temporary directories of labs that are being created or deleted. */
const PASSING = /^\.(?:new|gone)-/;
const NAMES_TRIED = 1000;

const failed = (message: string, cause?: unknown): CommandError => new CommandError("failed", message, { cause });

export class LabCatalog {
  readonly directory: string;
  readonly saved: string;
  /** labs outside the library that were opened by path: ~1, ~2, ... */
  private readonly outside: string[] = [];

  constructor(private readonly options: CatalogOptions) {
    mkdirSync(options.directory, { recursive: true, mode: 0o700 });
    this.directory = realpathSync(options.directory);
    this.saved = options.saved;
  }

  /** The ID of the lab in this directory, which may be outside the library. */
  idOf(directory: string): string {
    const parent = join(directory, "..");
    const inside =
      existsSync(directory) &&
      !lstatSync(directory).isSymbolicLink() &&
      existsSync(parent) &&
      realpathSync(parent) === this.directory &&
      ID.test(basename(directory));
    if (inside) return basename(directory);
    const at = this.outside.indexOf(directory);
    return `~${at >= 0 ? at + 1 : this.outside.push(directory)}`;
  }

  /** @throws CommandError "unknown-lab" */
  directoryOf(id: string): string {
    const directory = id.startsWith("~")
      ? this.outside[Number(id.slice(1)) - 1]
      : ID.test(id)
        ? join(this.directory, id)
        : undefined;
    if (directory === undefined || !isDirectory(directory)) throw new CommandError("unknown-lab", `unknown lab ${id}`);
    return directory;
  }

  /** @throws CommandError "unknown-lab", or "failed" if it cannot be read */
  fileOf(id: string): LabFile {
    return readFile(this.directoryOf(id), id);
  }

  /** The address blocks of all other labs. Block 1 is reserved for the default lab. */
  otherBlocks(id: string): ReadonlySet<number> {
    const blocks = this.everyId().flatMap((other) => {
      const file = other === id ? undefined : tryRead(this.directoryOf(other));
      return file === undefined || file.copied === true ? [] : (blockOf(file.addresses) ?? []);
    });
    return new Set(id.startsWith("~") ? blocks : [1, ...blocks]);
  }

  /** Finds a lab by ID, or by name if that is unique. @throws CommandError "unknown-lab" */
  find(given: string): string {
    const ids = this.ids();
    if (ids.includes(given)) return given;
    const named = ids.filter((id) => nameOf(this.directoryOf(id)) === given);
    if (named.length > 1)
      throw new CommandError("unknown-lab", `more than one lab is named ${given}: use its ID, ${named.join(" or ")}`);
    if (named[0] === undefined)
      throw new CommandError(
        "unknown-lab",
        `unknown lab ${given}${ids.length === 0 ? ": the library is empty" : `; available labs: ${ids.join(", ")}`}`,
      );
    return named[0];
  }

  /** @param isRunning whether this process runs the lab; other processes are detected by the lock */
  list(isRunning: (id: string) => boolean): Promise<LabEntry[]> {
    const outside = this.outside.flatMap((directory, at) => (isDirectory(directory) ? [`~${at + 1}`] : []));
    return Promise.all([...outside, ...this.ids()].map((id) => this.entry(id, isRunning(id))));
  }

  /** @throws CommandError */
  create(name: string, wanted: LabShape, choices: readonly RealEtcdChoice[] = []): string {
    const shape = normalizeShape(wanted);
    const problem = nameProblem(name) || shapeProblem(shape);
    if (problem !== "") throw failed(problem);
    this.checkFree(name);
    const releases = this.inspect(choices, shape);
    if (shape.learners > 1 && releases.some(({ version }) => version.startsWith("3.5.")))
      throw failed("etcd 3.5 allows at most one learner");
    // The built-in etcd must be able to join them, and to open the data of a copy.
    const etcd = releases.every(({ version }) => isSince37(version)) ? shape.etcd : "3.6";
    const id = this.put(name, (directory) => this.describe(directory, name, { ...shape, etcd }));
    this.options.realEtcd?.set(this.directoryOf(id), releases);
    return id;
  }

  /** The real etcd that the user chose for the lab in this directory, as it is installed now. */
  realEtcdIn(directory: string): readonly RealEtcdRelease[] {
    return this.options.realEtcd?.current(directory) ?? [];
  }

  /** Replaces the real etcd of a lab that is not open. With no choices, it runs the built-in etcd. @throws CommandError */
  setRealEtcd(id: string, choices: readonly RealEtcdChoice[]): void {
    const directory = this.directoryOf(id);
    const unlock = lock(directory);
    try {
      const releases = this.inspect(choices, shapeOf(readFile(directory, id)));
      this.options.realEtcd?.set(directory, releases);
    } finally {
      unlock();
    }
  }

  private inspect(choices: readonly RealEtcdChoice[], shape: LabShape): RealEtcdRelease[] {
    if (choices.length > 0 && this.options.realEtcd === undefined) throw failed("real etcd is not available here");
    return inspectChoices(
      choices,
      Array.from({ length: countHosts(shape) }, (_, at) => `m${at + 1}`),
    );
  }

  /**
   * Creates a lab that is listed only once `prepare`, which may open and close it, has succeeded.
   * @param wanted its name; a number is appended if that is in use
   * @returns its ID
   */
  async createPrepared(
    wanted: string,
    shape: LabShape,
    prepare: (directory: string) => Promise<void>,
  ): Promise<string> {
    const temporary = this.temporaryDirectory();
    try {
      const made = join(temporary.path, "lab");
      mkdirSync(made, { mode: 0o700 });
      this.describe(made, wanted, shape);
      await prepare(made);
      const name = this.freeName(wanted);
      writeLabFile(made, { ...readFile(made, name), name });
      return this.move(made, name);
    } finally {
      await temporary.remove();
    }
  }

  /**
   * Lists a lab that has been closed in a subdirectory of a `temporaryDirectory`.
   * @param wanted its name; a number is appended if that is in use
   * @param releases the real etcd that it ran
   * @returns its ID
   * @throws CommandError "lab-running" if it is open
   */
  adopt(directory: string, wanted: string, releases: readonly RealEtcdRelease[] = []): string {
    const problem = nameProblem(wanted);
    if (problem !== "") throw failed(problem);
    const unlock = lock(directory);
    let now = directory;
    try {
      const name = this.freeName(wanted);
      writeLabFile(directory, { ...readFile(directory, name), name });
      const id = this.move(directory, name);
      now = join(this.directory, id);
      repairLinks(now, directory);
      this.options.realEtcd?.set(now, releases);
      return id;
    } finally {
      unlock(now);
    }
  }

  /** Creates a private directory for large temporary files. If the program is killed, `sweep` removes it. */
  temporaryDirectory(): TemporaryDirectory {
    const path = this.draft();
    const unlock = lock(path);
    return { path, remove: () => rm(path, { recursive: true, force: true, maxRetries: 3 }).finally(unlock) };
  }

  /**
   * Copies a lab that is not open.
   * @throws CommandError "lab-running" if it is open
   */
  async clone(id: string, name: string, progress?: Progress): Promise<string> {
    this.checkName(name);
    const source = this.directoryOf(id);
    const unlock = lock(source);
    try {
      const file = readFile(source, id);
      await settleHistory(source, file);
      return await this.fill(async (made) => {
        await copyLab(source, made, progress);
        const { usedAt: _, ...rest } = file;
        writeLabFile(made, { ...rest, name, createdAt: this.options.now(), copied: true });
        return name;
      });
    } finally {
      unlock();
    }
  }

  /** Renames a lab that is not open. For a running lab, use `Lab.rename`. @throws CommandError */
  rename(id: string, name: string): void {
    const directory = this.directoryOf(id);
    this.checkName(name, id);
    const unlock = lock(directory);
    try {
      writeLabFile(directory, { ...readFile(directory, id), name });
    } finally {
      unlock();
    }
  }

  /**
   * Deletes a lab permanently. It must be a real directory directly in the library, not a link, and `confirm` must be
   * its name.
   * @throws CommandError
   */
  async delete(id: string, confirm: string): Promise<void> {
    const directory = this.directoryOf(id);
    if (id.startsWith("~"))
      throw failed(`this lab is in ${directory}, outside the library, so it cannot be deleted from here`);
    const real = realpathSync(directory);
    if (lstatSync(directory).isSymbolicLink() || !isChild(this.directory, real) || real !== join(this.directory, id))
      throw failed(`${directory} is a symbolic link, so it cannot be deleted from here`);
    if (!hasLab(directory)) throw failed(`${directory} is not a lab`);
    const name = nameOf(directory);
    if (confirm !== name) throw failed(`the confirmation does not match the lab name ${name}`);
    // the lock keeps other processes out until the directory is renamed, and is deleted with it
    const unlock = lock(directory);
    try {
      const gone = join(this.directory, `.gone-${id}-${randomBytes(4).toString("hex")}`);
      this.options.realEtcd?.set(directory, []);
      renameSync(directory, gone);
      await rm(gone, { recursive: true, force: true });
    } finally {
      unlock();
    }
  }

  /**
   * Writes an archive to the saved-labs directory, or to `path`.
   * @throws CommandError "lab-running" if the lab is open
   */
  async save(
    id: string,
    path?: string,
    ending = ARCHIVE_EXTENSION,
    progress?: Progress,
  ): Promise<{ readonly path: string; readonly bytes: number }> {
    const directory = this.directoryOf(id);
    const unlock = lock(directory);
    try {
      const file = readFile(directory, id);
      const target = path ?? this.savePath(file.name, ending);
      if (existsSync(target)) throw failed(`${target} already exists`);
      await settleHistory(directory, file);
      const bytes = await saveArchive(
        directory,
        target,
        { file, savedAt: this.options.now(), program: this.options.version },
        progress,
      );
      return { path: target, bytes };
    } catch (error) {
      if (error instanceof ArchiveError) throw failed(error.message, error);
      throw error;
    } finally {
      unlock();
    }
  }

  /**
   * Creates a lab from an archive that `save` wrote, on any computer.
   * @param wanted its name; "" keeps the saved name, with a number appended if that is in use
   * @throws CommandError "bad-archive", naming the entry and the problem; the signal's reason
   */
  async import(
    path: string,
    wanted: string,
    progress?: Progress,
  ): Promise<{ readonly id: string; readonly name: string }> {
    if (wanted !== "") this.checkName(wanted);
    let name = wanted;
    try {
      const id = await this.fill(async (made) => {
        await openArchive(path, made, progress);
        const file = readUnpacked(made);
        if (name === "") name = this.freeName(file.name);
        const { usedAt: _, ...rest } = file;
        writeLabFile(made, { ...rest, name, copied: true });
        return name;
      });
      return { id, name };
    } catch (error) {
      if (error instanceof ArchiveError) throw new CommandError("bad-archive", error.message, { cause: error });
      throw error;
    }
  }

  private describe(directory: string, name: string, shape: LabShape): void {
    writeLabFile(directory, {
      name,
      createdAt: this.options.now(),
      original: [],
      addresses: [],
      shape,
      founded: false,
    });
  }

  private ids(): string[] {
    const names = readdirSync(this.directory).filter(
      (name) => ID.test(name) && isDirectory(join(this.directory, name)) && hasLab(join(this.directory, name)),
    );
    return names.sort();
  }

  private async entry(id: string, running: boolean): Promise<LabEntry> {
    const directory = this.directoryOf(id);
    const common = { id, folder: directory, outside: id.startsWith("~"), bytes: await sizeOnDisk(directory) };
    const state = running ? "running" : isOpen(directory) ? "elsewhere" : "stopped";
    try {
      const file = readFile(directory, id);
      const realEtcd = this.options.realEtcd?.of(directory) ?? [];
      return {
        ...common,
        ...(realEtcd.length > 0 && { realEtcd }),
        name: file.name,
        shape: shapeOf(file),
        problem: "",
        createdAt: file.createdAt,
        usedAt: file.usedAt ?? 0,
        state,
      };
    } catch (error) {
      if (!(error instanceof CommandError || error instanceof LabDirectoryError)) throw error;
      return { ...common, name: id, shape: null, problem: error.message, createdAt: 0, usedAt: 0, state };
    }
  }

  /** @param except the ID of a lab that may have the name @throws CommandError if it is invalid or already in use */
  checkName(name: string, except?: string): void {
    const problem = nameProblem(name);
    if (problem !== "") throw failed(problem);
    this.checkFree(name, except);
  }

  private checkFree(name: string, except?: string): void {
    const other = this.everyId().find((id) => id !== except && nameOf(this.directoryOf(id)) === name);
    if (other !== undefined) throw failed(`a lab named ${name} already exists`);
  }

  private freeName(name: string): string {
    const taken = new Set(this.everyId().map((id) => nameOf(this.directoryOf(id))));
    for (let n = 1; n < NAMES_TRIED; n++) {
      const one = n === 1 ? name : `${name} (${n})`;
      if (!taken.has(one)) return one;
    }
    throw failed(`too many labs are named ${name}`);
  }

  private everyId(): string[] {
    return [...this.outside.flatMap((directory, at) => (isDirectory(directory) ? [`~${at + 1}`] : [])), ...this.ids()];
  }

  private savePath(name: string, ending: string): string {
    const day = new Date(this.options.now()).toISOString().slice(0, 10);
    for (let n = 1; n < NAMES_TRIED; n++) {
      const path = join(this.saved, `${slugOf(name)}-${day}${n === 1 ? "" : `-${n}`}${ending}`);
      if (!existsSync(path)) return path;
    }
    throw failed(`too many files in ${this.saved}`);
  }

  /** Creates a temporary directory inside the library, so that one rename turns it into a lab. */
  private draft(): string {
    const directory = join(this.directory, `.new-${randomBytes(8).toString("hex")}`);
    mkdirSync(directory, { mode: 0o700 });
    return directory;
  }

  private put(name: string, fill: (directory: string) => void): string {
    const made = this.draft();
    try {
      fill(made);
      return this.move(made, name);
    } catch (error) {
      rmSync(made, { recursive: true, force: true });
      throw error;
    }
  }

  /**
   * Creates a lab whose contents take long to write. The temporary directory is locked, so that other processes know
   * that it is in use.
   * @param make fills the directory and returns the lab's name
   */
  private async fill(make: (directory: string) => Promise<string>): Promise<string> {
    const made = this.draft();
    const unlock = lock(made);
    try {
      const id = this.move(made, await make(made));
      try {
        repairLinks(join(this.directory, id), made);
      } finally {
        unlock(join(this.directory, id));
      }
      return id;
    } catch (error) {
      try {
        await rm(made, { recursive: true, force: true });
      } finally {
        unlock();
      }
      throw error;
    }
  }

  /** Moves a completed directory into place. @returns the lab's ID */
  private move(made: string, name: string): string {
    const slug = slugOf(name);
    for (let n = 1; n < NAMES_TRIED; n++) {
      const id = n === 1 ? slug : `${slug.slice(0, 58)}-${n}`;
      const directory = join(this.directory, id);
      if (lstatSync(directory, { throwIfNoEntry: false }) !== undefined) continue;
      renameSync(made, directory);
      // A lab that was deleted by hand may have left its choice behind.
      this.options.realEtcd?.set(directory, []);
      return id;
    }
    throw failed(`too many labs are named ${name}`);
  }

  /**
   * Removes the leftovers of interrupted copies and deletions, which can be large. Call once, before any other
   * operation.
   */
  async sweep(): Promise<void> {
    for (const name of readdirSync(this.directory)) {
      const directory = join(this.directory, name);
      const isLeft =
        PASSING.test(name) &&
        (isAbandoned(directory, name.startsWith(".gone-")) ||
          (isOld(directory, this.options.now()) && !(isDirectory(directory) && isOpen(directory))));
      // a failed cleanup must not prevent startup
      if (isLeft) await rm(directory, { recursive: true, force: true }).catch(() => undefined);
    }
    removePartialFiles(this.saved);
  }
}

const OLD_MS = 24 * 3600 * 1000;

/**
 * Whether the process that used the directory has exited. @param isGone it was being deleted, so its lock may be
 * missing
 */
const isAbandoned = (directory: string, isGone: boolean): boolean =>
  isDirectory(directory) && (isGone || wasLocked(directory)) && !isOpen(directory);

/** Another process may be using a recent directory, but not one that is a day old. */
function isOld(directory: string, now: number): boolean {
  const stat = lstatSync(directory, { throwIfNoEntry: false });
  return stat !== undefined && stat.isDirectory() && now - stat.mtimeMs > OLD_MS;
}

function isDirectory(path: string): boolean {
  return lstatSync(path, { throwIfNoEntry: false })?.isDirectory() === true;
}

/** A directory name that is valid on every file system: letters, digits and dashes. */
export function slugOf(name: string): string {
  const plain = name
    .normalize("NFKD")
    .toLowerCase()
    .replace(/\p{M}/gu, "")
    .replace(/[^a-z0-9]+/g, "-");
  return (
    plain
      .replace(/^-+|-+$/g, "")
      .slice(0, 60)
      .replace(/-+$/, "") || "lab"
  );
}

/** "" if the lab cannot be read */
function nameOf(directory: string): string {
  return tryRead(directory)?.name ?? "";
}

function tryRead(directory: string): LabFile | undefined {
  try {
    return readLabFile(directory);
  } catch (error) {
    if (error instanceof LabDirectoryError) return undefined;
    throw error;
  }
}

function readFile(directory: string, id: string): LabFile {
  try {
    const file = readLabFile(directory);
    if (file === undefined) throw failed(`${id} has no lab.json`);
    return file;
  } catch (error) {
    if (error instanceof LabDirectoryError) throw failed(error.message, error);
    throw error;
  }
}

/** Refuses a saved lab that could not start. @throws ArchiveError */
function readUnpacked(directory: string): LabFile {
  try {
    const file = readLabFile(directory);
    if (file === undefined) throw new ArchiveError("the archive has no lab.json");
    checkSideFiles(directory, file);
    return file;
  } catch (error) {
    if (!(error instanceof LabDirectoryError)) throw error;
    throw new ArchiveError(error.message.replaceAll(directory, "the saved lab"), { cause: error });
  }
}

/** @throws CommandError "lab-running" */
function lock(directory: string): (now?: string) => void {
  try {
    return lockLab(directory);
  } catch (error) {
    if (error instanceof LabDirectoryError && error.code === "lab-locked")
      throw new CommandError("lab-running", error.message.split(";")[0]!, { cause: error });
    throw error;
  }
}
