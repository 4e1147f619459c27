/** A file of a host by its own name: a link is itself there, and not what it leads to. */
import { join, posix } from "node:path";
import { storedName } from "../base/platform/node/file-names.ts";
import type { ProgramIo } from "./program.ts";

/** @returns the real path */
export function ownPath(io: ProgramIo, name: string): string {
  const base = posix.basename(name);
  return base === "" || base === "." || base === ".."
    ? io.path(name)
    : join(io.path(posix.dirname(name)), storedName(base));
}
