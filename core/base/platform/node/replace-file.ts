/** A file's new content in one step: whoever is killed in the midst, or finds the disk full, leaves the old file, or none. */
import { chmodSync, rmSync, statSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { renameSync } from "./rename.ts";

/** For one writer at a time. @param mode default: that of the file in whose place it comes, or 0644 */
export function replaceFile(path: string, content: string | Uint8Array, mode?: number): void {
  // a dot: where every file of a folder counts, as a kubelet's manifests do, this one does not. What is left of it is written over next time
  const fresh = join(dirname(path), `.${basename(path)}.new`);
  try {
    const wanted = mode ?? statSync(path, { throwIfNoEntry: false })?.mode;
    writeFileSync(fresh, content, { mode: (wanted ?? 0o644) & 0o777 });
    // a host's users are to read it, whatever this machine's umask is
    if (wanted !== undefined && (wanted & 0o055 & ~statSync(fresh).mode) !== 0) chmodSync(fresh, wanted & 0o755);
    renameSync(fresh, path);
  } catch (error) {
    rmSync(fresh, { force: true });
    throw error;
  }
}
