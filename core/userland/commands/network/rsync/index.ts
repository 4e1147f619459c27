/**
 * rsync within a host or between two hosts. It copies only files whose size or time differs. A trailing slash on a
 * source means the directory's contents.
 */
import { dirname, posix } from "node:path";
import { existsSync, lstatSync, mkdirSync, readFileSync } from "../../../../base/platform/permissions/fs.ts";
import { ROOT } from "../../../../base/platform/permissions/user.ts";
import type { ProgramIo } from "../../../../programs/program.ts";
import { Accounts } from "../../../accounts.ts";
import type { Commands, ShellCommand, ShellControl } from "../../command.ts";
import { userOption } from "../ssh-login.ts";
import { asTheirUsers, expandGlobs, isDirectoryPath, locate, type RemotePath } from "../remote-path.ts";
import { Filters } from "./filters.ts";
import { EFFECTIVE_OPTIONS, Options, RsyncError } from "./options.ts";
import { type Destination, Receiver } from "./receiver.ts";
import { Report } from "./report.ts";
import { Sender } from "./sender.ts";
import { withUsage } from "../../shared/help.ts";

const VERSION = "3.2.7";
const ENDS = {
  1: "syntax or usage error",
  3: "errors selecting input/output files, dirs",
  11: "error in file IO",
  23: "some files/attrs were not transferred (see previous errors)",
  255: "unexplained error",
};
const NOT_THERE = "failed: No such file or directory (2)";

/** The lines of a file or stdin, without comments. */
async function linesOf(name: string, what: string, io: ProgramIo): Promise<string[]> {
  const parts: Buffer[] = [];
  if (name === "-") for await (const part of io.stdin) parts.push(part);
  else if (existsSync(io.path(name))) parts.push(readFileSync(io.path(name)));
  else
    throw new RsyncError(
      what === "files-from" ? 1 : 11,
      `rsync: [client] failed to open ${what} file ${name}: No such file or directory (2)`,
    );
  return Buffer.concat(parts)
    .toString()
    .split(/\r?\n/)
    .filter((line) => /^[^#;]/.test(line));
}

async function filtersOf({ given }: Options, io: ProgramIo): Promise<Filters> {
  const filters = new Filters();
  for (const { name, value = "" } of given) {
    const kind = (["include", "exclude"] as const).find((one) => name.startsWith(one));
    if (kind === undefined && name !== "filter") continue;
    for (const line of name.endsWith("-from") ? await linesOf(value, kind!, io) : [value]) filters.add(line, kind);
  }
  return filters;
}

function placesOf(options: Options, io: ProgramIo, shell: ShellControl): RemotePath[] {
  const { words } = options;
  const ssh = options.value("rsh") ?? "";
  const user = /\s-l\s*(\S+)/.exec(ssh)?.[1] ?? userOption(ssh.split(/\s-o\s*/));
  if (words.length < 2)
    throw new RsyncError(
      1,
      "rsync: a source and a destination are required: rsync [OPTION]... SRC [SRC]... [USER@]HOST:DEST",
    );
  const places = words.map((word) => {
    const place = locate(word, io, shell, { user });
    if (typeof place === "string")
      throw new RsyncError(255, `${place}\nrsync: connection unexpectedly closed (0 bytes received so far) [sender]`);
    return place;
  });
  if (places.at(-1)!.remote && places.slice(0, -1).some(({ remote }) => remote))
    throw new RsyncError(1, "The source and destination cannot both be remote.");
  return places;
}

async function send(sender: Sender, sources: readonly RemotePath[], options: Options, io: ProgramIo): Promise<void> {
  const list = options.value("files-from");
  const listed = list === undefined ? undefined : await linesOf(list, "files-from", io);
  for (const { host, user, path, remote } of sources) {
    const source = path.startsWith("/") ? path : `${remote ? user.home : io.cwd}/${path}`;
    if (listed === undefined)
      sender.add(host.files, source, options.has("relative") ? path.split("/./").at(-1) : undefined);
    for (const line of listed ?? []) sender.add(host.files, `${source}/${line}`, line);
  }
  if (options.has("prune-empty-dirs")) sender.prune();
}

function destinationOf(source: RemotePath, { host: { files } }: RemotePath, directory: string): Destination {
  const [senders, receivers] = [new Accounts(source.host.files), new Accounts(files)];
  return {
    files,
    directory: files.shown(directory),
    ownerOf: ({ uid, gid }) => ({
      uid: receivers.id("passwd", senders.name("passwd", uid)) ?? uid,
      gid: receivers.id("group", senders.name("group", gid)) ?? gid,
    }),
  };
}

/** @returns whether everything was copied */
async function copy(sources: RemotePath[], target: RemotePath, options: Options, io: ProgramIo): Promise<boolean> {
  const isPulled = sources[0]!.remote;
  const filters = await filtersOf(options, io);
  const report = new Report(options, io, target.remote ? "<" : ">");
  const sender = new Sender(options, filters, report);
  if (options.keeps("recursive")) report.verbose(`${isPulled ? "receiving" : "sending"} incremental file list`);
  await send(sender, sources, options, io);

  const { top, entries } = sender;
  const [first] = entries.values();
  const there = lstatSync(target.real, { throwIfNoEntry: false });
  const isOneFile =
    top === undefined &&
    entries.size === 1 &&
    !first!.stats.isDirectory() &&
    !target.path.endsWith("/") &&
    there?.isDirectory() !== true;
  const directory = isOneFile ? dirname(target.real) : target.real;
  const to = destinationOf(sources[0]!, target, directory);
  if (top !== undefined || first !== undefined) {
    if (!isOneFile && there?.isDirectory() === false)
      throw new RsyncError(3, "ERROR: destination must be a directory when copying more than 1 file");
    if (!isDirectoryPath(directory)) {
      if (isOneFile && !options.has("mkpath"))
        throw new RsyncError(3, `rsync: [Receiver] change_dir#3 "${to.directory}" ${NOT_THERE}`);
      if (!isDirectoryPath(dirname(directory)) && !options.has("mkpath"))
        throw new RsyncError(11, `rsync: [Receiver] mkdir "${to.directory}" ${NOT_THERE}`);
      if (!options.has("dry-run")) mkdirSync(directory, { recursive: true });
      report.verbose(
        `created directory ${isOneFile ? posix.dirname(target.path) : target.path.replace(/\/$/, "")}`,
        true,
      );
    }
    for (const earlier of options.values("link-dest"))
      if (!isDirectoryPath(to.files.real(earlier, to.directory)))
        io.stderr.write(
          `--link-dest arg does not exist: ${earlier.startsWith("/") ? "" : `${to.directory}/`}${earlier}\n`,
        );
    const receiver = new Receiver(options, filters, report, to, io);
    if (top !== undefined || isOneFile) await receiver.take(top ?? first!, target.real, there);
    else await receiver.takeAll(entries, target.real, there === undefined);
  }
  report.summary(isPulled);
  return !report.failed;
}

const rsync: ShellCommand = async (io, shell) => {
  const fail = (code: keyof typeof ENDS): number => {
    io.stderr.write(`rsync error: ${ENDS[code]} (code ${code}) [sender=${VERSION}]\n`);
    return code;
  };
  try {
    const options = new Options(io.argv);
    if (options.has("version")) {
      io.stdout.write(`rsync  version ${VERSION}  protocol version 31\n`);
      return 0;
    }
    const places = placesOf(options, io, shell);
    // A common way to copy as a user who may not write to the target.
    const withSudo = /^sudo\s/.test(options.value("rsync-path") ?? "");
    const [target, ...sources] = [places.pop()!, ...places.flatMap(expandGlobs)].map((place) =>
      withSudo && place.remote ? { ...place, user: { ...ROOT, home: place.user.home } } : place,
    ) as [RemotePath, ...RemotePath[]];
    return (await asTheirUsers(sources, target, () => copy(sources, target, options, io))) ? 0 : fail(23);
  } catch (error) {
    if (!(error instanceof RsyncError)) throw error;
    io.stderr.write(`${error.message}\n`);
    return fail(error.code);
  }
};

export const commands: Commands = {
  rsync: withUsage("rsync [OPTION]... [HOST:]SOURCE... [HOST:]TARGET", EFFECTIVE_OPTIONS, rsync),
};
