/** The files of a lab's history. A lab may come from another person, so no link is followed. */
import { lstatSync, mkdirSync, readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { goError } from "../../base/platform/errno-text.ts";

/** Has one recording for each period in which the lab was open. */
export const HISTORY = "history";
/** Has the recording of the present period. Copies and saved labs leave out `run`. */
export const JOURNAL = "run/history";

export interface NumberedFile {
  readonly number: number;
  readonly path: string;
  readonly bytes: number;
}

/** Whether each part of `relative` is a real directory. */
export function hasDirectory(lab: string, relative: string): boolean {
  return relative
    .split("/")
    .every((_, at, parts) => lstatSync(join(lab, ...parts.slice(0, at + 1)), { throwIfNoEntry: false })?.isDirectory());
}

/** Creates the directory, and replaces anything else that has its name. @returns its path */
export function makeDirectory(lab: string, relative: string): string {
  let path = lab;
  for (const part of relative.split("/")) {
    path = join(path, part);
    if (lstatSync(path, { throwIfNoEntry: false })?.isDirectory() === true) continue;
    rmSync(path, { force: true });
    mkdirSync(path, { mode: 0o700 });
  }
  return path;
}

/** The regular files whose name is a number and this extension, in ascending order. */
export function numberedFiles(lab: string, relative: string, extension: string): NumberedFile[] {
  if (!hasDirectory(lab, relative)) return [];
  return readdirSync(join(lab, relative), { withFileTypes: true })
    .filter((entry) => entry.isFile() && /^[1-9]\d{0,14}(\.\w+)$/.exec(entry.name)?.[1] === extension)
    .map(({ name }) => {
      const path = join(lab, relative, name);
      return { number: Number.parseInt(name), path, bytes: lstatSync(path).size };
    })
    .sort((a, b) => a.number - b.number);
}

/** Leaves out the path of a system error, because the timeline is shared. */
export const problemOf = (error: unknown): string => (isSystemError(error) ? goError(error) : String(error));

const isSystemError = (error: unknown): error is Error => error instanceof Error && "syscall" in error;

/** A disk that is full or gone costs a part of the history, but must not stop the lab. @returns whether it succeeded */
export function tryWriting(write: () => void): boolean {
  try {
    write();
    return true;
  } catch (error) {
    if (!isSystemError(error)) throw error;
    return false;
  }
}
