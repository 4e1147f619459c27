/**
 * The error text for a file that was not found: it may exist in a directory that the user has no permission to search.
 */
import { statSync } from "../base/platform/permissions/fs.ts";
import type { ProgramIo } from "./program.ts";

export function missingFileReason(io: Pick<ProgramIo, "path">, name: string): string {
  try {
    statSync(io.path(name));
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "EACCES") return "Permission denied";
  }
  return "No such file or directory";
}
