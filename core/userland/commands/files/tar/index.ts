/** tar: the entry point. pack.ts creates archives, and unpack.ts reads them. */
import { addAll } from "../../../../base/platform/long-lists.ts";
import type { ProgramIo } from "../../../../programs/program.ts";
import { GzipError } from "../../../gzip-stream.ts";
import { fileError } from "../../../../base/platform/errno-text.ts";
import { ArchiveError, TruncatedArchiveError } from "../../../tar-archive.ts";
import type { Commands, ShellCommand } from "../../command.ts";
import { piecesOf } from "../../../tools/text/input.ts";
import { SPEC, type Arguments, type Member, UsageError, readArguments } from "./arguments.ts";
import { pack } from "./pack.ts";
import { Fatal, Run } from "./run.ts";
import { unpack } from "./unpack.ts";
import { readFileSync } from "../../../../base/platform/permissions/fs.ts";
import { withUsage } from "../../shared/help.ts";

const USAGE = "Try 'tar --help' or 'tar --usage' for more information.";
const PREVIOUS = "Exiting with failure status due to previous errors";
const LATE =
  "The following options were used after any non-optional arguments in archive create or update mode.  These options are positional and affect only arguments that follow them.  Please, rearrange them properly.";

const tar: ShellCommand = async (io, shell) => {
  try {
    const asked = readArguments(io.argv, (file) => linesOf(io, file));
    return await started(new Run(io, asked, shell.host.files));
  } catch (error) {
    if (io.signal.aborted) return 130;
    if (error instanceof UsageError) {
      io.stderr.write(`tar: ${error.message}\n${USAGE}\n`);
      return error.code;
    }
    const words = lastWords(error as Error);
    if (words === undefined) throw error;
    io.stderr.write(words);
    return 2;
  }
};

/** The message for a fatal error. */
function lastWords(error: Error): string | undefined {
  const end = "tar: Error is not recoverable: exiting now\n";
  if (error instanceof Fatal) return `tar: ${error.message}\n${end}`;
  if (error instanceof GzipError) return `\ngzip: stdin: ${error.message}\ntar: Child returned status 1\n${end}`;
  if (error instanceof TruncatedArchiveError) return `tar: Unexpected EOF in archive\n${end}`;
  return undefined;
}

function linesOf(io: ProgramIo, file: string): readonly string[] {
  try {
    return readFileSync(io.path(file), "utf8").split("\n").filter(Boolean);
  } catch (error) {
    throw new Fatal(`${file}: ${fileError(error)}`);
  }
}

async function started(run: Run): Promise<number> {
  const { asked } = run;
  if (asked.has("bzip2") || asked.has("xz") || asked.has("zstd"))
    throw new Fatal("the lab supports only gzip compression");
  const writes = asked.verb === "create" || asked.verb === "append" || asked.verb === "update";
  if (asked.verb === "create" && asked.members.length === 0)
    throw new UsageError("Cowardly refusing to create an empty archive", 2);
  if (writes && asked.verb !== "create" && asked.has("gzip"))
    throw new UsageError("Cannot update compressed archives", 2);
  const members = await named(run.io, asked);
  try {
    await (writes ? pack : unpack)(run, members);
  } catch (error) {
    if (!(error instanceof ArchiveError) || error instanceof TruncatedArchiveError) throw error;
    run.fail("This does not look like a tar archive");
    for (const { name } of members) run.fail(`${name}: Not found in archive`);
  }
  if (writes && asked.late.length > 0) {
    run.note(LATE);
    for (const option of asked.late) run.fail(`${option} has no effect`);
  }
  if (run.code === 2) run.note(PREVIOUS);
  return run.code;
}

/** Adds the names that -T reads from a file or from stdin. */
async function named(io: ProgramIo, asked: Arguments): Promise<readonly Member[]> {
  const members: Member[] = [];
  for (const member of asked.members) {
    if (!member.isList) {
      members.push(member);
      continue;
    }
    const parts: Buffer[] = [];
    try {
      for await (const piece of piecesOf(io, member.name)) parts.push(piece);
    } catch (error) {
      throw new Fatal(`${member.name}: Cannot stat: ${fileError(error)}`);
    }
    const names = Buffer.concat(parts)
      .toString("utf8")
      .split(asked.has("null") ? "\0" : "\n")
      .filter(Boolean);
    addAll(
      members,
      names.map((name) => ({ ...member, name, isList: false })),
    );
  }
  return members;
}

export const commands: Commands = { tar: withUsage("tar -c|-x|-t|-r|-u|-d [OPTION]... [FILE]...", SPEC, tar) };
