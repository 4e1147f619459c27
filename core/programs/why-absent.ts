/** Why a look at a file has found nothing: behind a folder that is closed to the user it may well be there. */
import { statSync } from "../base/platform/permissions/fs.ts";
import type { ProgramIo } from "./program.ts";

export function whyAbsent(io: Pick<ProgramIo, "path">, name: string): string {
  try {
    statSync(io.path(name));
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "EACCES") return "Permission denied";
  }
  return "No such file or directory";
}
