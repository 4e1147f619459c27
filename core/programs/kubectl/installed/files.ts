/**
 * Copies the files of a command for the installed kubectl. It would follow symbolic links on the computer and ignore
 * the host's permissions, and a file could change after it was checked, so it never gets a path on the host.
 */
import { posix } from "node:path";
import { readErrorText } from "../../../base/platform/errno-text.ts";
import { shownName, storedName } from "../../../base/platform/node/file-names.ts";
import { readdirSync, readFileSync, statSync } from "../../../base/platform/permissions/fs.ts";
import type { ProgramIo } from "../../program.ts";

/** The installed kubectl is not given this command, for the reason in the message. */
export class CannotDelegateError extends Error {
  override readonly name = "CannotDelegateError";
}

/** The directory of the copies, in kubectl's working directory. Below it, a file has its path on the host. */
export const COPIES = "copied-from-host";
const FILES_MAX = 5000;
const MIB_MAX = 64;

/** A slash-separated path with the names under which the computer can store it. */
export const storable = (path: string): string => path.split("/").map(storedName).join("/");

/** Every method throws CannotDelegateError. `path` is absolute and on the host; `name` is as typed. */
export class CopiedFiles {
  /** by the path of the copy; null for a directory */
  readonly contents = new Map<string, Buffer | null>();
  /** names as they were typed, by the path of the copy */
  readonly typed = new Map<string, string>();
  private bytes = 0;

  constructor(private readonly io: Pick<ProgramIo, "cwd" | "path">) {}

  /** @returns the path of the copy. For a missing file nothing is there, and kubectl reports its own error. */
  file(name: string): string {
    return this.argument(name, () => undefined);
  }

  /** The argument of --filename. */
  manifests(name: string, isRecursive: boolean): string {
    return this.argument(name, (path) => this.addDirectory(path, /\.(?:json|ya?ml)$/, isRecursive));
  }

  /** `[key=]name`, the argument of --from-file. */
  source(word: string): string {
    const at = word.indexOf("=") + 1;
    const copy = this.argument(word.slice(at), (path) => this.addDirectory(path, /^/, false));
    // kubectl would take what follows for the path.
    if (copy.includes("=")) throw new CannotDelegateError(`the path of ${word} contains "="`);
    return word.slice(0, at) + copy;
  }

  /** Calls `add` to copy a path from the command line. @returns the path of the copy */
  named(name: string, add: (path: string) => void): string {
    const path = posix.resolve("/", this.io.cwd, name);
    add(path);
    this.typed.set(copyOf(path), name);
    return copyOf(path);
  }

  /** @returns undefined if it does not exist */
  kindOf(path: string): "file" | "directory" | undefined {
    const found = this.reading(path, (real) => statSync(real, { throwIfNoEntry: false }));
    if (found === undefined) return undefined;
    if (found.isDirectory()) return "directory";
    if (found.isFile()) return "file";
    throw new CannotDelegateError(`${path} is not a regular file`);
  }

  read(path: string): Buffer {
    this.bytes += this.reading(path, (real) => statSync(real).size);
    if (this.bytes > MIB_MAX * 2 ** 20)
      throw new CannotDelegateError(`with ${path}, the command's files are larger than ${MIB_MAX} MiB`);
    return this.reading(path, (real) => readFileSync(real));
  }

  /** @param content null for a directory */
  add(path: string, content: Buffer | null): void {
    const before = this.contents.get(copyOf(path));
    // Otherwise a kustomization that was checked could be replaced with its original.
    if (before !== undefined && before !== content && (content === null || before?.equals(content) !== true))
      throw new CannotDelegateError(`${path} is used both as a kustomization and as data`);
    if (this.contents.set(copyOf(path), content).size > FILES_MAX)
      throw new CannotDelegateError(`with ${path}, the command has more than ${FILES_MAX} files`);
  }

  private argument(name: string, addEntries: (path: string) => void): string {
    // The lab answers some URLs itself, /dev belongs to the shell, and a pattern would match only the copies.
    if (/^https?:|^\/dev\/|[*?[]/.test(name))
      throw new CannotDelegateError(`${name} is a URL, a device or a pattern, not a file`);
    return this.named(name, (path) => {
      const kind = this.kindOf(path);
      if (kind !== undefined) this.add(path, kind === "file" ? this.read(path) : null);
      if (kind === "directory") addEntries(path);
    });
  }

  private addDirectory(path: string, wanted: RegExp, isRecursive: boolean): void {
    this.add(path, null);
    for (const entry of this.reading(path, (real) => readdirSync(real, { withFileTypes: true }))) {
      const inner = posix.join(path, shownName(entry.name));
      if (entry.isSymbolicLink()) throw new CannotDelegateError(`${inner} is a symbolic link`);
      if (entry.isDirectory() && isRecursive) this.addDirectory(inner, wanted, true);
      else if (entry.isFile() && wanted.test(entry.name)) this.add(inner, this.read(inner));
    }
  }

  private reading<T>(path: string, read: (real: string) => T): T {
    try {
      return read(this.io.path(path));
    } catch (error) {
      throw new CannotDelegateError(readErrorText(path, error), { cause: error });
    }
  }
}

const copyOf = (path: string): string => COPIES + storable(path);
