/** Resolves a path to the symlink itself if it names one; `ProgramIo.path` returns the link's target. */
import { join, posix } from "node:path";
import { storedName } from "../base/platform/node/file-names.ts";
import type { ProgramIo } from "./program.ts";
import { lstatSync } from "../base/platform/permissions/fs.ts";

/** @returns the resolved path of `name`, following symlinks only in its parent directories */
export function noFollowPath(io: Pick<ProgramIo, "cwd" | "path">, name: string): string {
  if (name === "") return io.path(name);
  const whole = posix.resolve(io.cwd, name);
  const own = join(io.path(posix.dirname(whole)), storedName(posix.basename(whole)));
  // a container's mounts are not stored next to their sibling entries
  return isLink(own) ? own : io.path(whole);
}

function isLink(path: string): boolean {
  try {
    return lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() === true;
  } catch {
    // a path below a file does not exist
    return false;
  }
}
