/** File lookups for the file commands, including those that examine a symbolic link itself rather than its target. */
import { linksAreFiles } from "../../../base/platform/node/links.ts";
import { entryPath } from "../../../programs/entry-path.ts";
import type { ProgramIo } from "../../../programs/program.ts";
import type { ShellHost } from "../../world.ts";
import { lstatSync, type Stats, readlinkSync, statSync } from "../../../base/platform/permissions/fs.ts";

/** @returns undefined where there is nothing */
export function lstatOf(io: ProgramIo, name: string): Stats | undefined {
  return seen(() => lstatSync(entryPath(io, name), { throwIfNoEntry: false }));
}

/** What the name leads to. */
export function statOf(io: ProgramIo, name: string): Stats | undefined {
  return seen(() => statSync(io.path(name), { throwIfNoEntry: false }));
}

export const isDirectoryAt = (io: ProgramIo, name: string): boolean => statOf(io, name)?.isDirectory() === true;

function seen(look: () => Stats | undefined): Stats | undefined {
  try {
    return look();
  } catch (error) {
    // below a file there is nothing, nor behind links that go in circles
    if (["ENOENT", "ENOTDIR", "ELOOP", "EACCES"].includes((error as NodeJS.ErrnoException).code ?? ""))
      return undefined;
    throw error;
  }
}

/** Where a link leads, in the host's names. */
export function targetOf(host: Pick<ShellHost, "files">, real: string): string {
  const target = readlinkSync(real);
  return target.startsWith("/") ? host.files.shown(target) : target;
}

/** What to write into a link, so that the machine's programs can follow it, too. */
export function targetFor(host: Pick<ShellHost, "files">, target: string): string {
  return target.startsWith("/") && !linksAreFiles ? host.files.root + target : target;
}
