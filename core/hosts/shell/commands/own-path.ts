/** Files by their own names: a link is itself there, and not what it leads to. */
import { join, posix } from "node:path";
import { storedName } from "../../../ground/platform/node/file-names.ts";
import { linksAreFiles } from "../../../ground/platform/node/links.ts";
import type { ProgramIo } from "../../../programs/program.ts";
import type { ShellHost } from "../world.ts";
import { lstatSync, type Stats, readlinkSync, statSync } from "../../../ground/platform/rights/fs.ts";

/** @returns the real path */
export function ownPath(io: ProgramIo, name: string): string {
  const base = posix.basename(name);
  return base === "" || base === "." || base === ".." ? io.path(name) : join(io.path(posix.dirname(name)), storedName(base));
}

/** @returns undefined where there is nothing */
export function ownStat(io: ProgramIo, name: string): Stats | undefined {
  return seen(() => lstatSync(ownPath(io, name), { throwIfNoEntry: false }));
}

/** What the name leads to. */
export function statOf(io: ProgramIo, name: string): Stats | undefined {
  return seen(() => statSync(io.path(name), { throwIfNoEntry: false }));
}

/** Why {@link statOf} has found nothing. */
export function whyAbsent(io: ProgramIo, name: string): string {
  try {
    statSync(io.path(name));
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "EACCES") return "Permission denied";
  }
  return "No such file or directory";
}

export const isFolder = (io: ProgramIo, name: string): boolean => statOf(io, name)?.isDirectory() === true;

function seen(look: () => Stats | undefined): Stats | undefined {
  try {
    return look();
  } catch (error) {
    // below a file there is nothing, nor behind links that go in circles
    if (["ENOENT", "ENOTDIR", "ELOOP", "EACCES"].includes((error as NodeJS.ErrnoException).code ?? "")) return undefined;
    throw error;
  }
}

/** Where a link leads, in the host's names. */
export function targetOf(host: ShellHost, real: string): string {
  const target = readlinkSync(real);
  return target.startsWith("/") ? host.files.shown(target) : target;
}

/** What to write into a link, so that the machine's programs can follow it, too. */
export function targetFor(host: ShellHost, target: string): string {
  return target.startsWith("/") && !linksAreFiles ? host.files.root + target : target;
}
