/** Writes one of a command's results. A full disk must not cost the others. */
import { goError } from "../base/platform/errno-text.ts";
import { ProgressError } from "../drills/progress.ts";

/** @returns false after printing why the file could not be written */
export function tryWriting(file: string, write: (file: string) => void): boolean {
  try {
    write(file);
    return true;
  } catch (error) {
    if (error instanceof ProgressError) process.stderr.write(`${error.message}\n`);
    else if (error instanceof Error && "syscall" in error)
      process.stderr.write(`${file} cannot be written: ${goError(error)}\n`);
    else throw error;
    return false;
  }
}
