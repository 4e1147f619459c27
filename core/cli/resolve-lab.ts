/** Resolves `--lab` to a directory: a path, or a lab in the library. */
import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { CommandError } from "../contract/backend.ts";
import { type LabCatalog, LabDirectoryError } from "../lab/index.ts";

/**
 * An argument without a slash is the ID or name of a lab in the library, unless a directory of that name holds a lab.
 * @returns the lab's directory
 * @throws LabDirectoryError if several labs have that name
 */
export function resolveLabDirectory(given: string, catalog: LabCatalog, cwd = "."): string {
  if (/[\\/]/.test(given) || given === "." || given === ".." || existsSync(resolve(cwd, given, "lab.json")))
    return resolve(cwd, given);
  try {
    return catalog.directoryOf(catalog.find(given));
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    if (error.message.startsWith("more than one")) throw new LabDirectoryError("lab-unreadable", error.message);
    return resolve(cwd, given);
  }
}
