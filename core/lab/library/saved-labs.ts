/** Finds the files of saved labs. */
import { existsSync, readdirSync, statSync } from "node:fs";
import { homedir } from "node:os";
import { join, resolve } from "node:path";
import { isSavedLabName, type SavedLab } from "../../contract/labs/state.ts";

/** Newest first. */
export function listSavedLabs(directory: string): SavedLab[] {
  return (existsSync(directory) ? readdirSync(directory) : [])
    .filter(isSavedLabName)
    .flatMap((name) => {
      const path = join(directory, name);
      const stat = statSync(path, { throwIfNoEntry: false });
      return stat?.isFile() === true ? { name, path, bytes: stat.size, savedAt: stat.mtimeMs } : [];
    })
    .sort((a, b) => b.savedAt - a.savedAt);
}

/** Accepts a path as a file manager or a shell gives it. @param directory what a relative path is relative to */
export function resolveSavedLab(typed: string, directory: string): string {
  const unquoted = typed.trim().replace(/^(["'])(.*)\1$/s, "$2");
  return resolve(directory, unquoted.replace(/^~(?=[\\/])/, homedir));
}
