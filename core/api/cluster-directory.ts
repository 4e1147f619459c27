/** The temporary directory of a test cluster. The next test removes the directories that a killed test left. */
import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { isOpen, wasLocked } from "../lab/library/lab-lock.ts";

const PREFIX = "quorum-lab-for-tests-";

export function clusterDirectory(): string {
  const place = tmpdir();
  for (const name of readdirSync(place)) if (name.startsWith(PREFIX)) clearDead(join(place, name));
  return mkdtempSync(join(place, PREFIX));
}

/** A directory without a lock is still being created. */
function clearDead(directory: string): void {
  try {
    if (wasLocked(directory) && !isOpen(directory)) rmSync(directory, { recursive: true, force: true });
  } catch (error) {
    // It belongs to another user, or another process is removing it.
    if ((error as NodeJS.ErrnoException).code === undefined) throw error;
  }
}
