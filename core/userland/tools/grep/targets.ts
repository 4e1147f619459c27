/** The files to search: those named on the command line, and the contents of directories. */
import type { ProgramIo } from "../../../programs/program.ts";
import { isStandardInput } from "../text/input.ts";
import { shownName } from "../../../base/platform/node/file-names.ts";
import { fileError } from "../../../base/platform/errno-text.ts";
import { isExcluded } from "./globs.ts";
import type { Glob, GrepOptions } from "./options.ts";
import { readdirSync, statSync, type Stats } from "../../../base/platform/permissions/fs.ts";

export interface Target {
  /** the path to open */
  readonly path: string;
  /** the name to print */
  readonly name: string;
  readonly isInDirectory: boolean;
}

/** @param complain receives errors for files that cannot be searched */
export function* targetsOf(options: GrepOptions, io: ProgramIo, complain: (text: string) => void): Generator<Target> {
  const { files, directories, followsLinks, directoryGlobs } = options;
  const dirs = directoryGlobs.map((pattern): Glob => ({ pattern, includes: false }));

  function* inside(directory: string, shown: string): Generator<Target> {
    let entries;
    try {
      entries = readdirSync(io.path(directory), { withFileTypes: true });
    } catch (error) {
      complain(`${shown || directory}: ${fileError(error)}`);
      return;
    }
    for (const entry of entries) {
      const own = shownName(entry.name);
      const path = `${directory.replace(/\/+$/, "")}/${own}`;
      const name = shown === "" ? own : `${shown.replace(/\/+$/, "")}/${own}`;
      const info: Pick<Stats, "isDirectory" | "isFile"> | undefined =
        entry.isSymbolicLink() && followsLinks ? statSync(io.path(path), { throwIfNoEntry: false }) : entry;
      if (info?.isDirectory() === true) {
        if (!isExcluded(own, dirs, true)) yield* inside(path, name);
      } else if (info?.isFile() === true && !isExcluded(own, options.fileGlobs, true))
        yield { path, name, isInDirectory: true };
    }
  }

  if (files.length === 0 && directories === "recurse") return yield* inside(".", "");
  for (const name of files.length === 0 ? ["-"] : files) {
    const info =
      isStandardInput(name) || name === "/dev/null" || name === ""
        ? undefined
        : statSync(io.path(name), { throwIfNoEntry: false });
    if (info?.isDirectory() === true) {
      if (isExcluded(name.replace(/(?<=.)\/+$/, ""), dirs, false)) continue;
      if (directories === "recurse") yield* inside(name, name);
      else if (directories === "read") complain(`${name}: Is a directory`);
    } else if (name === "-" || !isExcluded(name, options.fileGlobs, false))
      yield { path: name, name: name === "-" ? options.label : name, isInDirectory: false };
  }
}
