/** Resolves a path on a host without following a symlink in its last component. */
import { join, posix } from "node:path";
import { storedName } from "../base/platform/node/file-names.ts";
import type { ProgramIo } from "./program.ts";

/** @returns the real path */
export function entryPath(io: ProgramIo, name: string): string {
  const base = posix.basename(name);
  return base === "" || base === "." || base === ".."
    ? io.path(name)
    : join(io.path(posix.dirname(name)), storedName(base));
}
