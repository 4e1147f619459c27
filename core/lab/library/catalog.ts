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
  type LabShape,
  type LabSummary,
  nameProblem,
  normalizeShape,
  type RealEtcdChoice,
  type RealEtcdRelease,
  shapeProblem,
} from "../../contract/labs.ts";
import {
  hasLab,
  isOpen,
  type LabFile,
  LabDirectoryError,
  lockLab,
  readLabFile,
  shapeOf,
  wasLocked,
  writeLabFile,
} from "./lab-file.ts";
import {
  ARCHIVE_EXTENSION,
  ArchiveError,
  openArchive,
  type Progress,
  saveArchive,
  removePartialFiles,
} from "./archive.ts";
import { copyLab, isChild, sizeOnDisk } from "./copy-tree.ts";
import { repairLinks } from "./host-links.ts";
import { inspectChoices, type RealEtcdChoices } from "../real-etcd/choices.ts";
import { isSince37 } from "../../base/platform/etcd-versions.ts";

export interface CatalogOptions {
  /** the library directory; created if missing */
  readonly folder: string;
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
  readonly folder: string;
  readonly saved: string;
  /** labs outside the library that were opened by path: ~1, ~2, ... */
  private readonly outside: string[] = [];

  constructor(private readonly options: CatalogOptions) {
    mkdirSync(options.folder, { recursive: true, mode: 0o700 });
    this.folder = realpathSync(options.folder);
    this.saved = options.saved;
  }

  /** The ID of the lab in this directory, which may be outside the library. */
  idOf(folder: string): string {
    const parent = join(folder, "..");
    const inside =
      existsSync(folder) &&
      !lstatSync(folder).isSymbolicLink() &&
      existsSync(parent) &&
      realpathSync(parent) === this.folder &&
      ID.test(basename(folder));
    if (inside) return basename(folder);
    const at = this.outside.indexOf(folder);
    return `~${at >= 0 ? at + 1 : this.outside.push(folder)}`;
  }

  /** @throws CommandError "unknown-lab" */
  folderOf(id: string): string {
    const folder = id.startsWith("~")
      ? this.outside[Number(id.slice(1)) - 1]
      : ID.test(id)
        ? join(this.folder, id)
        : undefined;
    if (folder === undefined || !isFolder(folder)) throw new CommandError("unknown-lab", `unknown lab ${id}`);
    return folder;
  }

  /** @throws CommandError "unknown-lab", or "failed" if it cannot be read */
  fileOf(id: string): LabFile {
    return readFile(this.folderOf(id), id);
  }

  /** The address blocks of all other labs. Block 1 is reserved for the default lab. */
  otherBlocks(id: string): ReadonlySet<number> {
    const blocks = this.everyId().flatMap((other) => {
      const file = other === id ? undefined : tryRead(this.folderOf(other));
      return file === undefined || file.copied === true ? [] : (blockOf(file.addresses) ?? []);
    });
    return new Set(id.startsWith("~") ? blocks : [1, ...blocks]);
  }

  /** Finds a lab by ID, or by name if that is unique. @throws CommandError "unknown-lab" */
  find(given: string): string {
    const ids = this.ids();
    if (ids.includes(given)) return given;
    const named = ids.filter((id) => nameOf(this.folderOf(id)) === given);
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
    const outside = this.outside.flatMap((folder, at) => (isFolder(folder) ? [`~${at + 1}`] : []));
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
    const id = this.put(name, (folder) => this.describe(folder, name, { ...shape, etcd }));
    this.options.realEtcd?.set(this.folderOf(id), releases);
    return id;
  }

  /** The real etcd that the user chose for the lab in this directory, as it is installed now. */
  realEtcdIn(folder: string): readonly RealEtcdRelease[] {
    return this.options.realEtcd?.current(folder) ?? [];
  }

  /** Replaces the real etcd of a lab that is not open. With no choices, it runs the built-in etcd. @throws CommandError */
  setRealEtcd(id: string, choices: readonly RealEtcdChoice[]): void {
    const folder = this.folderOf(id);
    const unlock = lock(folder);
    try {
      const releases = this.inspect(choices, shapeOf(readFile(folder, id)));
      this.options.realEtcd?.set(folder, releases);
    } finally {
      unlock();
    }
  }

  private inspect(choices: readonly RealEtcdChoice[], { voters, learners, spare }: LabShape): RealEtcdRelease[] {
    if (choices.length > 0 && this.options.realEtcd === undefined) throw failed("real etcd is not available here");
    return inspectChoices(
      choices,
      Array.from({ length: voters + learners + spare }, (_, at) => `m${at + 1}`),
    );
  }

  /**
   * Creates a lab that is listed only once `prepare`, which may open and close it, has succeeded.
   * @param wanted its name; a number is appended if that is in use
   * @returns its ID
   */
  async createPrepared(wanted: string, shape: LabShape, prepare: (folder: string) => Promise<void>): Promise<string> {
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
  adopt(folder: string, wanted: string, releases: readonly RealEtcdRelease[] = []): string {
    const problem = nameProblem(wanted);
    if (problem !== "") throw failed(problem);
    const unlock = lock(folder);
    let now = folder;
    try {
      const name = this.freeName(wanted);
      writeLabFile(folder, { ...readFile(folder, name), name });
      const id = this.move(folder, name);
      now = join(this.folder, id);
      repairLinks(now, folder);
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
  async clone(id: string, name: string, signal?: AbortSignal): Promise<string> {
    this.checkName(name);
    const source = this.folderOf(id);
    const unlock = lock(source);
    try {
      const file = readFile(source, id);
      return await this.fill(async (made) => {
        await copyLab(source, made, signal);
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
    const folder = this.folderOf(id);
    this.checkRename(id, name);
    const unlock = lock(folder);
    try {
      writeLabFile(folder, { ...readFile(folder, id), name });
    } finally {
      unlock();
    }
  }

  /** @throws CommandError if the name is invalid or already in use */
  checkRename(id: string, name: string): void {
    this.checkName(name, id);
  }

  /**
   * Deletes a lab permanently. It must be a real directory directly in the library, not a link, and `confirm` must be
   * its name.
   * @throws CommandError
   */
  async delete(id: string, confirm: string): Promise<void> {
    const folder = this.folderOf(id);
    if (id.startsWith("~"))
      throw failed(`this lab is in ${folder}, outside the library, so it cannot be deleted from here`);
    const real = realpathSync(folder);
    if (lstatSync(folder).isSymbolicLink() || !isChild(this.folder, real) || real !== join(this.folder, id))
      throw failed(`${folder} is a symbolic link, so it cannot be deleted from here`);
    if (!hasLab(folder)) throw failed(`${folder} is not a lab`);
    const name = nameOf(folder);
    if (confirm !== name) throw failed(`the confirmation does not match the lab name ${name}`);
    // the lock keeps other processes out until the directory is renamed, and is deleted with it
    const unlock = lock(folder);
    try {
      const gone = join(this.folder, `.gone-${id}-${randomBytes(4).toString("hex")}`);
      this.options.realEtcd?.set(folder, []);
      renameSync(folder, gone);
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
    signal?: AbortSignal,
  ): Promise<{ readonly path: string; readonly bytes: number }> {
    const folder = this.folderOf(id);
    const unlock = lock(folder);
    try {
      const file = readFile(folder, id);
      const target = path ?? this.savePath(file.name, ending);
      if (existsSync(target)) throw failed(`${target} already exists`);
      const bytes = await saveArchive(
        folder,
        target,
        { file, savedAt: this.options.now(), program: this.options.version },
        signal,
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
        let file: LabFile | undefined;
        try {
          file = readLabFile(made);
        } catch (error) {
          if (!(error instanceof LabDirectoryError)) throw error;
          throw new ArchiveError(error.message.replaceAll(made, "the saved lab"), { cause: error });
        }
        if (file === undefined) throw new ArchiveError("the archive has no lab.json");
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

  private describe(folder: string, name: string, shape: LabShape): void {
    writeLabFile(folder, { name, createdAt: this.options.now(), original: [], addresses: [], shape, founded: false });
  }

  private ids(): string[] {
    const names = readdirSync(this.folder).filter(
      (name) => ID.test(name) && isFolder(join(this.folder, name)) && hasLab(join(this.folder, name)),
    );
    return names.sort();
  }

  private async entry(id: string, running: boolean): Promise<LabEntry> {
    const folder = this.folderOf(id);
    const common = { id, folder, outside: id.startsWith("~"), bytes: await sizeOnDisk(folder) };
    const state = running ? "running" : isOpen(folder) ? "elsewhere" : "stopped";
    try {
      const file = readFile(folder, id);
      const realEtcd = this.options.realEtcd?.of(folder) ?? [];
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

  private checkName(name: string, except?: string): void {
    const problem = nameProblem(name);
    if (problem !== "") throw failed(problem);
    this.checkFree(name, except);
  }

  private checkFree(name: string, except?: string): void {
    const other = this.everyId().find((id) => id !== except && nameOf(this.folderOf(id)) === name);
    if (other !== undefined) throw failed(`a lab named ${name} already exists`);
  }

  private freeName(name: string): string {
    const taken = new Set(this.everyId().map((id) => nameOf(this.folderOf(id))));
    for (let n = 1; n < NAMES_TRIED; n++) {
      const one = n === 1 ? name : `${name} (${n})`;
      if (!taken.has(one)) return one;
    }
    throw failed(`too many labs are named ${name}`);
  }

  private everyId(): string[] {
    return [...this.outside.flatMap((folder, at) => (isFolder(folder) ? [`~${at + 1}`] : [])), ...this.ids()];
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
    const folder = join(this.folder, `.new-${randomBytes(8).toString("hex")}`);
    mkdirSync(folder, { mode: 0o700 });
    return folder;
  }

  private put(name: string, fill: (folder: string) => void): string {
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
  private async fill(make: (folder: string) => Promise<string>): Promise<string> {
    const made = this.draft();
    const unlock = lock(made);
    try {
      const id = this.move(made, await make(made));
      try {
        repairLinks(join(this.folder, id), made);
      } finally {
        unlock(join(this.folder, id));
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
      const folder = join(this.folder, id);
      if (lstatSync(folder, { throwIfNoEntry: false }) !== undefined) continue;
      renameSync(made, folder);
      // A lab that was deleted by hand may have left its choice behind.
      this.options.realEtcd?.set(folder, []);
      return id;
    }
    throw failed(`too many labs are named ${name}`);
  }

  /**
   * Removes the leftovers of interrupted copies and deletions, which can be large. Call once, before any other
   * operation.
   */
  async sweep(): Promise<void> {
    for (const name of readdirSync(this.folder)) {
      const folder = join(this.folder, name);
      const isLeft =
        PASSING.test(name) &&
        (isAbandoned(folder, name.startsWith(".gone-")) ||
          (isOld(folder, this.options.now()) && !(isFolder(folder) && isOpen(folder))));
      // a failed cleanup must not prevent startup
      if (isLeft) await rm(folder, { recursive: true, force: true }).catch(() => undefined);
    }
    removePartialFiles(this.saved);
  }
}

const OLD_MS = 24 * 3600 * 1000;

/**
 * Whether the process that used the directory has exited. @param isGone it was being deleted, so its lock may be
 * missing
 */
const isAbandoned = (folder: string, isGone: boolean): boolean =>
  isFolder(folder) && (isGone || wasLocked(folder)) && !isOpen(folder);

/** Another process may be using a recent directory, but not one that is a day old. */
function isOld(folder: string, now: number): boolean {
  const stat = lstatSync(folder, { throwIfNoEntry: false });
  return stat !== undefined && stat.isDirectory() && now - stat.mtimeMs > OLD_MS;
}

function isFolder(path: string): boolean {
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
function nameOf(folder: string): string {
  return tryRead(folder)?.name ?? "";
}

function tryRead(folder: string): LabFile | undefined {
  try {
    return readLabFile(folder);
  } catch (error) {
    if (error instanceof LabDirectoryError) return undefined;
    throw error;
  }
}

function readFile(folder: string, id: string): LabFile {
  try {
    const file = readLabFile(folder);
    if (file === undefined) throw failed(`${id} has no lab.json`);
    return file;
  } catch (error) {
    if (error instanceof LabDirectoryError) throw failed(error.message, error);
    throw error;
  }
}

/** @throws CommandError "lab-running" */
function lock(folder: string): (now?: string) => void {
  try {
    return lockLab(folder);
  } catch (error) {
    if (error instanceof LabDirectoryError && error.code === "lab-locked")
      throw new CommandError("lab-running", error.message.split(";")[0]!, { cause: error });
    throw error;
  }
}
