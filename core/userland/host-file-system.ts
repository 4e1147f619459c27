/**
 * A host's file system as its shell sees it: the real directory, overlaid with the virtual programs in /usr/bin (which
 * have no files), its own /dev, and the directories that lead to a container's mounts.
 */
import { randomBytes } from "node:crypto";
import { join, posix } from "node:path";
import { shownName, storedName } from "../base/platform/node/file-names.ts";
import {
  existsSync,
  lstatSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  rmSync,
  type Stats,
  statSync,
} from "../base/platform/permissions/fs.ts";
import type { HostFiles } from "./world.ts";

export interface FileInfo {
  readonly isFile: boolean;
  readonly isDirectory: boolean;
  readonly isSymbolicLink: boolean;
  readonly mode: number;
  readonly size: number;
  readonly mtime: Date;
  /** of real files only */
  readonly dev?: number;
  readonly ino?: number;
}

/** A virtual file. */
interface Made {
  readonly mode: number;
  readonly size: number;
  readonly read: () => Uint8Array;
}

/**
 * Each reader of an infinite device gets this many bytes, enough for typical uses such as `head -c 32 /dev/urandom`.
 */
const ENDLESS_BYTES = 1024 * 1024;

const device = (read: () => Uint8Array): Made => ({ mode: 0o644, size: 0, read });

const DEVICES: ReadonlyMap<string, Made> = new Map([
  ...["null", "tty", "stdin", "stdout", "stderr"].map((name) => [name, device(() => new Uint8Array())] as const),
  ...["random", "urandom"].map((name) => [name, device(() => randomBytes(ENDLESS_BYTES))] as const),
  ...["zero", "full"].map((name) => [name, device(() => new Uint8Array(ENDLESS_BYTES))] as const),
]);

function program(name: string): Made {
  const text = `#!lab ${name}\n`;
  return { mode: 0o755, size: text.length, read: () => Buffer.from(text) };
}

export const fileSystemError = (code: string, path: string): Error =>
  Object.assign(new Error(`${code}: ${path}`), { code });

function described(stats: Stats): FileInfo {
  const { mode, size, mtime, dev, ino } = stats;
  return {
    isFile: stats.isFile(),
    isDirectory: stats.isDirectory(),
    isSymbolicLink: stats.isSymbolicLink(),
    mode,
    size,
    mtime,
    dev,
    ino,
  };
}

/** An empty name resolves to this path, which never exists because no process has ID 0. */
const NOWHERE = "/proc/0";

const whole = (path: string): string => posix.resolve("/", path);

export class HostFileSystem {
  /** by directory; they hide real files with the same name */
  private readonly laidOver: ReadonlyMap<string, ReadonlyMap<string, Made>>;
  private readonly mountPoints: readonly string[];
  private readonly madeAt = new Date();

  constructor(
    readonly files: HostFiles,
    programNames: readonly string[],
    programDirectories: readonly string[] = ["/usr/bin", "/bin"],
  ) {
    const programs = new Map(programNames.map((name) => [name, program(name)]));
    this.laidOver = new Map([...programDirectories.map((path) => [path, programs] as const), ["/dev", DEVICES]]);
    const mounted = (files.mounts ?? []).filter((one) => statSync(one.real, { throwIfNoEntry: false })?.isDirectory());
    this.mountPoints = [...this.laidOver.keys(), ...mounted.map(({ path }) => whole(path))];
  }

  resolvePath(base: string, path: string): string {
    return path === "" ? NOWHERE : posix.resolve("/", base, path);
  }

  async exists(path: string): Promise<boolean> {
    try {
      return (
        this.madeOf(whole(path)) !== undefined ||
        this.waysFrom(whole(path)).length > 0 ||
        existsSync(this.files.real(whole(path)))
      );
    } catch {
      return false; // includes symlink loops
    }
  }

  async stat(path: string): Promise<FileInfo> {
    return this.look(whole(path), true);
  }

  async lstat(path: string): Promise<FileInfo> {
    return this.look(whole(path), false);
  }

  async readdir(path: string): Promise<string[]> {
    const directory = whole(path);
    const made = this.madeOf(directory);
    if (typeof made === "object") throw fileSystemError("ENOTDIR", path);
    const [ways, real] = [
      [...this.waysFrom(directory), ...(this.laidOver.get(directory)?.keys() ?? [])],
      this.files.real(directory),
    ];
    return [
      ...new Set([...ways, ...(ways.length > 0 && !existsSync(real) ? [] : readdirSync(real).map(shownName))]),
    ].sort();
  }

  /** The target as it was given when the link was created. */
  async readlink(path: string): Promise<string> {
    if (this.madeOf(whole(path)) !== undefined) throw fileSystemError("EINVAL", path);
    const target = readlinkSync(this.itself(whole(path)));
    return target.startsWith("/") ? this.files.shown(target) : target;
  }

  async readFileBuffer(path: string): Promise<Uint8Array> {
    const made = this.madeOf(whole(path));
    if (made === "folder") throw fileSystemError("EISDIR", path);
    return made?.read() ?? readFileSync(this.files.real(whole(path)));
  }

  async rm(path: string, options?: { readonly recursive?: boolean; readonly force?: boolean }): Promise<void> {
    const gone = whole(path);
    if (this.mountPoints.includes(gone) || this.waysFrom(gone).length > 0) throw fileSystemError("EBUSY", path);
    if (this.madeOf(gone) !== undefined) throw fileSystemError("EROFS", path);
    rmSync(this.itself(gone), options);
  }

  /** @returns undefined if the path is not overlaid */
  private madeOf(path: string): Made | "folder" | undefined {
    return this.laidOver.has(path) ? "folder" : this.laidOver.get(posix.dirname(path))?.get(posix.basename(path));
  }

  /** The entries of a directory that lead to mount points. */
  private waysFrom(directory: string): string[] {
    const start = directory === "/" ? directory : `${directory}/`;
    return this.mountPoints
      .filter((point) => point.startsWith(start))
      .map((point) => point.slice(start.length).split("/")[0]!);
  }

  private look(path: string, follows: boolean): FileInfo {
    const made = this.madeOf(path);
    if (made === undefined && (this.waysFrom(path).length === 0 || existsSync(this.files.real(path))))
      return described(
        follows || this.mountPoints.includes(path) ? statSync(this.files.real(path)) : lstatSync(this.itself(path)),
      );
    const { mode = 0o755, size = 0 } = typeof made === "object" ? made : {};
    return {
      isFile: typeof made === "object",
      isDirectory: typeof made !== "object",
      isSymbolicLink: false,
      mode,
      size,
      mtime: this.madeAt,
    };
  }

  /** The real path, without following a final symlink. */
  private itself(path: string): string {
    return join(this.files.real(posix.dirname(path)), storedName(posix.basename(path)));
  }
}
