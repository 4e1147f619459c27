/** Writes a user's file without losing the earlier file of that name, which is kept as `NAME.1.EXT`, `NAME.2.EXT` ... */
import { chmodSync, lstatSync, readFileSync, realpathSync, rmSync, statSync, writeFileSync } from "node:fs";
import { basename, dirname, extname, join } from "node:path";
import { renameSync } from "./rename.ts";

export interface WriteOptions {
  /** defaults to the mode of the earlier file */
  readonly mode?: number;
  /** What the caller itself has written to the file. It need not be kept, unless the user has edited it since. */
  readonly superseded?: string | undefined;
}

/**
 * The earlier file is renamed only when the new content is on disk, so a crash or a full disk loses nothing.
 * @returns the new name of the earlier file; undefined if there was nothing to keep @throws a system error
 */
export function writeKeepingEarlier(path: string, content: string, options: WriteOptions = {}): string | undefined {
  const earlier = statSync(path, { throwIfNoEntry: false });
  // A pipe, a device, or an empty file, such as the file to which /dev/stdout is redirected.
  if (earlier !== undefined && options.mode === undefined && (!earlier.isFile() || earlier.size === 0)) {
    writeFileSync(path, content);
    return undefined;
  }
  const target = earlier !== undefined && lstatSync(path).isSymbolicLink() ? realpathSync(path) : path;
  const draft = join(dirname(target), `.${basename(target)}.${process.pid}.part`);
  const mode = options.mode ?? (earlier && earlier.mode & 0o777);
  const has = (text: string | undefined): boolean =>
    text !== undefined && earlier?.size === Buffer.byteLength(text) && readFileSync(target).equals(Buffer.from(text));
  try {
    rmSync(draft, { force: true });
    writeFileSync(draft, content, { flag: "wx", mode: mode ?? 0o666, flush: true });
    if (mode !== undefined) chmodSync(draft, mode);
    const kept = has(content) || has(options.superseded) ? undefined : keepEarlier(target);
    renameSync(draft, target);
    return kept;
  } finally {
    rmSync(draft, { force: true });
  }
}

/**
 * Renames a file to the first free numbered name. The extension stays last, so that the file still opens.
 * @returns that name; undefined if the file is missing or empty @throws a system error
 */
export function keepEarlier(path: string): string | undefined {
  if (!statSync(path, { throwIfNoEntry: false })?.size) return undefined;
  const extension = extname(path);
  for (let number = 1; ; number++) {
    const kept = `${path.slice(0, path.length - extension.length)}.${number}${extension}`;
    try {
      // Reserves the name, because a rename would replace a file that another process has just created.
      writeFileSync(kept, "", { flag: "wx" });
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === "EEXIST") continue;
      throw error;
    }
    try {
      renameSync(path, kept);
      return kept;
    } catch (error) {
      rmSync(kept);
      throw error;
    }
  }
}
