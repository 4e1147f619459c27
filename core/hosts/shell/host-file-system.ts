/**
 * A host's file tree as the shell library sees it: the real folder, with the small programs under /usr/bin (they are no
 * files anywhere) and a /dev of its own laid over it.
 */
import { type FsStat, type IFileSystem, InMemoryFs, MountableFs, ReadWriteFs } from "just-bash";
import { randomBytes } from "node:crypto";
import { join, posix, sep } from "node:path";
import { shownName, storedName } from "../../ground/platform/node/file-names.ts";
import type { HostFiles } from "./world.ts";
import {
  accessSync,
  appendFileSync,
  constants,
  existsSync,
  lstatSync,
  readdirSync,
  readlinkSync,
  rmSync,
  type Stats,
  statSync,
} from "../../ground/platform/rights/fs.ts";

/** A snapshot of a big lab passes through `md5sum` and `cp`; more does not fit into one string. */
const FILE_BYTES_MAX = 400 * 1024 * 1024;

/** Where the programs are that are not files of the tree. */
const PROGRAM_FOLDERS = ["/usr/bin", "/bin"];

function folderOf(names: readonly string[]): IFileSystem {
  return new InMemoryFs(Object.fromEntries(names.map((name) => [`/${name}`, { content: `#!lab ${name}\n`, mode: 0o755 }])));
}

/** A folder of the machine, with all that can be done to files. The library knows of no rights, and would make the folders that a new file's path lacks. */
class RealFolder extends ReadWriteFs {
  constructor(
    private readonly folder: string,
    private readonly files: HostFiles,
    private readonly mountPoint = "",
  ) {
    super({ root: folder, maxFileReadSize: FILE_BYTES_MAX, maxCopyOnWriteSize: 0, allowSymlinks: true });
  }
  /** As the link was made: the library would tell the way from its folder. */
  override async readlink(path: string): Promise<string> {
    const target = readlinkSync(this.own(path));
    return target.startsWith("/") ? this.files.shown(target) : target;
  }
  override async exists(path: string): Promise<boolean> {
    try {
      return existsSync(this.real(path));
    } catch {
      return false; // links that go in circles
    }
  }
  override async stat(path: string): Promise<FsStat> {
    return described(statSync(this.real(path)));
  }
  override async lstat(path: string): Promise<FsStat> {
    return described(lstatSync(this.own(path)));
  }
  override async readdir(path: string): Promise<string[]> {
    return readdirSync(this.real(path)).map(shownName).sort();
  }
  override async readFileBuffer(path: string): Promise<Uint8Array> {
    accessSync(this.real(path), constants.R_OK);
    return super.readFileBuffer(this.stored(path));
  }
  override async rm(path: string, options?: Parameters<ReadWriteFs["rm"]>[1]): Promise<void> {
    rmSync(this.own(path), options);
  }
  override async writeFile(...args: Parameters<ReadWriteFs["writeFile"]>): Promise<void> {
    appendFileSync(this.real(args[0]), "");
    return super.writeFile(this.stored(args[0]), args[1], args[2]);
  }
  override async appendFile(...args: Parameters<ReadWriteFs["appendFile"]>): Promise<void> {
    appendFileSync(this.real(args[0]), "");
    return super.appendFile(this.stored(args[0]), args[1], args[2]);
  }
  private real(path: string): string {
    return this.files.real(this.mountPoint + path);
  }
  private own(path: string): string {
    return join(this.real(posix.dirname(path)), storedName(posix.basename(path)));
  }
  /** For the library, which does not know how links and names are stored on Windows. */
  private stored(path: string): string {
    const real = this.real(path);
    return real.startsWith(this.folder + sep) ? real.slice(this.folder.length).replaceAll(sep, "/") : path;
  }
}

function described(stats: Stats): FsStat {
  const { mode, size, mtime, dev, ino } = stats;
  return { isFile: stats.isFile(), isDirectory: stats.isDirectory(), isSymbolicLink: stats.isSymbolicLink(), mode, size, mtime, dev, ino };
}

/** Endless files, of which each reader gets a piece that is long enough for what one does with them: `head -c 32 /dev/urandom`. */
const ENDLESS_BYTES = 1024 * 1024;

class Devices extends InMemoryFs {
  override async readFileBuffer(path: string): Promise<Uint8Array> {
    if (path === "/urandom" || path === "/random") return randomBytes(ENDLESS_BYTES);
    return path === "/zero" ? new Uint8Array(ENDLESS_BYTES) : super.readFileBuffer(path);
  }
  override async readFileBytes(path: string): ReturnType<InMemoryFs["readFileBytes"]> {
    return Buffer.from(await this.readFileBuffer(path)).toString("latin1") as unknown as Awaited<ReturnType<InMemoryFs["readFileBytes"]>>;
  }
}

export function hostFileSystem(files: HostFiles, programNames: readonly string[]): IFileSystem {
  const programs = folderOf(programNames);
  const devices = new Devices({ "/null": "", "/zero": "", "/urandom": "", "/random": "", "/tty": "", "/stdin": "", "/stdout": "", "/stderr": "" });
  return new MountableFs({
    base: new RealFolder(files.root, files),
    mounts: [
      ...(files.mounts ?? [])
        .filter((one) => statSync(one.real, { throwIfNoEntry: false })?.isDirectory())
        .map((one) => ({ mountPoint: one.path, filesystem: new RealFolder(one.real, files, one.path) })),
      ...PROGRAM_FOLDERS.map((mountPoint) => ({ mountPoint, filesystem: programs })),
      { mountPoint: "/dev", filesystem: devices },
    ],
  });
}
