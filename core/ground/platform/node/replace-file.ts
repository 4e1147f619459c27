/** A file's new content in one step: whoever is killed in the midst, or finds the disk full, leaves the old file, or none. */
import { rmSync, statSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { renameSync } from "./rename.ts";

/** For one writer at a time. @param mode default: that of the file in whose place it comes, or 0644 */
export function replaceFile(path: string, content: string | Uint8Array, mode?: number): void {
  // a dot: where every file of a folder counts, as a kubelet's manifests do, this one does not. What is left of it is written over next time
  const fresh = join(dirname(path), `.${basename(path)}.new`);
  try {
    writeFileSync(fresh, content, { mode: mode ?? (statSync(path, { throwIfNoEntry: false })?.mode ?? 0o644) & 0o777 });
    renameSync(fresh, path);
  } catch (error) {
    rmSync(fresh, { force: true });
    throw error;
  }
}
