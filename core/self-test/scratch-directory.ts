/** A directory that exists only while the self-test runs. */
import { existsSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { dirname, join } from "node:path";
import { isOpen, lockLab, wasLocked } from "../lab/library/lab-lock.ts";

/** The library hides a directory whose name begins with ".new-", and removes it if its process was killed. */
const PREFIX = ".new-quorum-lab-self-test-";

/** The directory, or the ancestor in which it would be created. That has the same disk, and decides the permission. */
export function nearestExisting(directory: string): string {
  return existsSync(directory) || dirname(directory) === directory ? directory : nearestExisting(dirname(directory));
}

export class ScratchDirectory {
  readonly path: string;
  private unlock: (() => void) | undefined;

  /** @throws a system error if `parent` is not writable */
  constructor(parent: string) {
    this.path = mkdtempSync(join(parent, PREFIX));
    try {
      this.unlock = lockLab(this.path);
    } catch (error) {
      this.remove();
      throw error;
    }
    removeAbandoned(parent);
  }

  remove(): void {
    // Windows cannot remove a directory while its lock file is open.
    this.unlock?.();
    this.unlock = undefined;
    rmSync(this.path, { recursive: true, force: true, maxRetries: 10 });
  }
}

/** Removes what a killed self-test left. */
function removeAbandoned(parent: string): void {
  try {
    for (const name of readdirSync(parent)) {
      const path = join(parent, name);
      if (name.startsWith(PREFIX) && wasLocked(path) && !isOpen(path)) rmSync(path, { recursive: true, force: true });
    }
  } catch (error) {
    // It belongs to another user, or another self-test is removing it.
    if ((error as NodeJS.ErrnoException).code === undefined) throw error;
  }
}
