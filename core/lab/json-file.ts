/** The JSON files of a lab, which a person may have saved with an editor that writes a byte order mark. */
import { existsSync } from "node:fs";
import { InputError } from "../base/platform/input-text.ts";
import { CommandError } from "../contract/backend.ts";
import { LabDirectoryError, parseLabJson } from "./library/lab-file.ts";

/**
 * @param check throws a CommandError that names the invalid field
 * @returns undefined if the file does not exist
 * @throws LabDirectoryError "lab-unreadable"
 */
export function readJsonFile<T>(path: string, check: (value: unknown) => T): T | undefined {
  if (!existsSync(path)) return undefined;
  try {
    return check(parseLabJson(path));
  } catch (error) {
    if (error instanceof InputError) throw new LabDirectoryError("lab-unreadable", error.message);
    if (!(error instanceof SyntaxError || error instanceof CommandError)) throw error;
    throw new LabDirectoryError("lab-unreadable", `${path} cannot be read: ${error.message}`);
  }
}
