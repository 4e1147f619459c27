/** Creates files and directories with the umask applied to their modes. */
import { writeAll } from "../../tools/text/write-all.ts";
import type { ProgramIo } from "../../../programs/program.ts";
import { chmodSync, closeSync, existsSync, mkdirSync, openSync } from "../../../base/platform/permissions/fs.ts";

/** The default if the shell has not set a umask. */
const USUAL_MASK = 0o022;

export function maskOf(io: ProgramIo): number {
  return io.umask ?? USUAL_MASK;
}

/** @param flags such as "w" and "a" @returns the open file */
export function openWithUmask(io: ProgramIo, name: string, flags: string, mode = 0o666): number {
  const path = io.path(name);
  const isNew = !existsSync(path);
  const file = openSync(path, flags, mode);
  // the lab's own process also has a umask
  if (isNew) chmodSync(path, mode & ~maskOf(io));
  return file;
}

export function writeWithUmask(io: ProgramIo, name: string, data: Buffer): void {
  const file = openWithUmask(io, name, "w");
  try {
    writeAll(file, data);
  } finally {
    closeSync(file);
  }
}

export function makeDirectory(io: ProgramIo, name: string, mode = 0o777 & ~maskOf(io)): void {
  const path = io.path(name);
  mkdirSync(path);
  chmodSync(path, mode);
}
