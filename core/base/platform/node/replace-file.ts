/** Replaces a file atomically. If the process is killed or the disk is full, the old file (if any) is left intact. */
import { chmodSync, rmSync, statSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { renameSync } from "./rename.ts";

/** Not safe for concurrent writers. @param mode defaults to the mode of the replaced file, or 0644 */
export function replaceFile(path: string, content: string | Uint8Array, mode?: number): void {
  // the leading dot hides it from programs that read a whole directory, such as the kubelet; a leftover is removed
  // next time, not overwritten, because it could be a symbolic link
  const fresh = join(dirname(path), `.${basename(path)}.new`);
  try {
    const wanted = mode ?? statSync(path, { throwIfNoEntry: false })?.mode;
    rmSync(fresh, { force: true });
    writeFileSync(fresh, content, { flag: "wx", mode: (wanted ?? 0o644) & 0o777 });
    // the host's users must be able to read it regardless of this process's umask
    if (wanted !== undefined && (wanted & 0o055 & ~statSync(fresh).mode) !== 0) chmodSync(fresh, wanted & 0o755);
    renameSync(fresh, path);
  } catch (error) {
    rmSync(fresh, { force: true });
    throw error;
  }
}
