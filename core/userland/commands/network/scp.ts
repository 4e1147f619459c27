/**
 * scp: copies files and, with -r, directories between the hosts of a lab, as in `scp m2:/root/a.db .`. It accepts
 * several sources.
 */
import { dirname, join } from "node:path";
import type { ProgramIo } from "../../../programs/program.ts";
import type { Commands, ShellCommand } from "../command.ts";
import { targetFor, targetOf } from "../shared/file-lookup.ts";
import { userOption } from "./ssh-login.ts";
import { asTheirUsers, expandGlobs, isDirectoryPath, locate, type RemotePath } from "./remote-path.ts";
import {
  cpSync,
  existsSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  rmSync,
  symlinkSync,
} from "../../../base/platform/permissions/fs.ts";
import { Arguments } from "../../tools/text/getopt.ts";
import { missingFileReason } from "../../../programs/missing-file-reason.ts";

const OPTIONS = "P: i: o: l: F: r p q C v 3";

const scp: ShellCommand = (io, shell) => {
  const options = new Arguments(io.argv, OPTIONS);
  if (options.unknown !== undefined || options.words.length < 2) {
    io.stderr.write("usage: scp [-pqr] source ... target\n");
    return Promise.resolve(1);
  }
  const places: RemotePath[] = [];
  for (const word of options.words) {
    const place = locate(word, io, shell, { user: userOption(options.values("o")), port: options.value("P") });
    if (typeof place === "string") {
      io.stderr.write(`${place}\nscp: Connection closed\n`);
      return Promise.resolve(255);
    }
    places.push(place);
  }
  const target = places.pop()!;
  const sources = places.flatMap(expandGlobs);
  if (sources.length > 1 && !isDirectoryPath(target.real)) {
    io.stderr.write(`scp: ${target.path}: Not a directory\n`);
    return Promise.resolve(1);
  }
  const copied = sources.map((source) => asTheirUsers([source], target, () => copy(source, target, options, io)));
  return Promise.resolve(copied.includes(false) ? 1 : 0);
};

function copy(source: RemotePath, target: RemotePath, options: Arguments, io: ProgramIo): boolean {
  const recursive = options.has("r");
  if (!existsSync(source.real)) {
    io.stderr.write(`scp: ${source.path}: ${missingFileReason({ path: () => source.real }, source.path)}\n`);
    return false;
  }
  if (isDirectoryPath(source.real) && !recursive) {
    io.stderr.write(`scp: ${source.path}: not a regular file\n`);
    return false;
  }
  const name = source.path.replace(/\/+$/, "").split("/").at(-1)!;
  if (/\/$/.test(target.path) && !isDirectoryPath(target.real)) {
    io.stderr.write(`scp: ${target.path}: No such file or directory\n`);
    return false;
  }
  const real = isDirectoryPath(target.real)
    ? target.host.files.real(name, target.host.files.shown(target.real))
    : target.real;
  const directory = dirname(real);
  if (!isDirectoryPath(directory)) {
    if (!recursive) {
      io.stderr.write(`scp: ${target.path}: No such file or directory\n`);
      return false;
    }
    mkdirSync(directory, { recursive: true });
  }
  // a loop over all hosts may copy a file onto itself
  if (real !== source.real)
    cpSync(source.real, real, { recursive, preserveTimestamps: options.has("p"), verbatimSymlinks: true });
  if (source.host !== target.host) retargetLinks(source, source.real, target, real);
  return true;
}

/** An absolute symlink is stored with its host's root, which must be replaced in the copy. */
function retargetLinks(source: RemotePath, from: string, target: RemotePath, to: string): void {
  const stats = lstatSync(from);
  if (stats.isDirectory())
    for (const name of readdirSync(from)) retargetLinks(source, join(from, name), target, join(to, name));
  if (!stats.isSymbolicLink()) return;
  rmSync(to);
  symlinkSync(targetFor(target.host, targetOf(source.host, from)), to);
}

export const commands: Commands = { scp };
