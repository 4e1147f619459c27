/** File lookups for the file commands, including those that examine a symbolic link itself rather than its target. */
import { linksAreFiles } from "../../../base/platform/node/links.ts";
import { entryPath } from "../../../programs/entry-path.ts";
import type { ProgramIo } from "../../../programs/program.ts";
import type { ShellHost } from "../../world.ts";
import { lstatSync, type Stats, readlinkSync, statSync } from "../../../base/platform/permissions/fs.ts";

/** @returns undefined if the file does not exist */
export function lstatOf(io: ProgramIo, name: string): Stats | undefined {
  return seen(() => lstatSync(entryPath(io, name), { throwIfNoEntry: false }));
}

/** Follows symlinks. */
export function statOf(io: ProgramIo, name: string): Stats | undefined {
  return seen(() => statSync(io.path(name), { throwIfNoEntry: false }));
}

export const isDirectoryAt = (io: ProgramIo, name: string): boolean => statOf(io, name)?.isDirectory() === true;

function seen(look: () => Stats | undefined): Stats | undefined {
  try {
    return look();
  } catch (error) {
    // a path under a regular file or through a symlink loop does not exist
    if (["ENOENT", "ENOTDIR", "ELOOP", "EACCES"].includes((error as NodeJS.ErrnoException).code ?? ""))
      return undefined;
    throw error;
  }
}

/** A symlink's target as a host path. */
export function targetOf(host: Pick<ShellHost, "files">, real: string): string {
  const target = readlinkSync(real);
  return target.startsWith("/") ? host.files.shown(target) : target;
}

/** The target to store in a symlink, so that programs on the local computer can follow it too. */
export function targetFor(host: Pick<ShellHost, "files">, target: string): string {
  return target.startsWith("/") && !linksAreFiles ? host.files.root + target : target;
}
