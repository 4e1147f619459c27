/** Adapts a host's file system for just-bash, whose programs only read, write a file or create a directory. */
import type { BufferEncoding, IFileSystem } from "just-bash";
import { appendFileSync, chmodSync, mkdirSync, renameSync, writeFileSync } from "../../base/platform/permissions/fs.ts";
import { fileSystemError, type HostFileSystem } from "../host-file-system.ts";

/** just-bash's programs hold a whole file in one string. */
const FILE_BYTES_MAX = 400 * 1024 * 1024;

const encodingOf = (options?: { readonly encoding?: BufferEncoding | null } | BufferEncoding): BufferEncoding =>
  (typeof options === "string" ? options : options?.encoding) ?? "utf8";

export function forJustBash(system: HostFileSystem): IFileSystem {
  const { files } = system;
  const lacking = (path: string): Promise<never> => Promise.reject(fileSystemError("ENOSYS", path));
  const readFileBuffer = async (path: string): Promise<Uint8Array> => {
    if ((await system.stat(path)).size > FILE_BYTES_MAX) throw fileSystemError("EFBIG", path);
    return system.readFileBuffer(path);
  };
  return {
    resolvePath: (base, path) => system.resolvePath(base, path),
    exists: (path) => system.exists(path),
    stat: (path) => system.stat(path),
    lstat: (path) => system.lstat(path),
    readdir: (path) => system.readdir(path),
    readlink: (path) => system.readlink(path),
    rm: (path, options) => system.rm(path, options),
    realpath: async (path) =>
      (await system.stat(path)).ino === undefined ? system.resolvePath("/", path) : files.shown(files.real(path)),
    readFileBuffer,
    readFile: async (path, options) => Buffer.from(await readFileBuffer(path)).toString(encodingOf(options)),
    writeFile: async (path, content, options) =>
      writeFileSync(files.real(path), content, { encoding: encodingOf(options) }),
    appendFile: async (path, content, options) =>
      appendFileSync(files.real(path), content, { encoding: encodingOf(options) }),
    mkdir: async (path, options) => void mkdirSync(files.real(path), options),
    mv: async (from, to) => renameSync(files.real(from), files.real(to)),
    chmod: async (path, mode) => chmodSync(files.real(path), mode),
    getAllPaths: () => [],
    cp: lacking,
    link: lacking,
    symlink: lacking,
    utimes: lacking,
  };
}
