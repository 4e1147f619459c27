/**
 * flock: file locks. Supports `flock FILE COMMAND`, `flock FILE -c LINE`, and `flock 9`, which holds the lock until the
 * script closes that file descriptor.
 */
import type { ProgramIo } from "../../../programs/program.ts";
import { fileKey, lock, locked, unlock } from "../../file-locks.ts";
import { fileError } from "../../../base/platform/errno-text.ts";
import type { Commands, ShellCommand } from "../command.ts";
import { closeSync, constants, openSync } from "../../../base/platform/permissions/fs.ts";
import { Arguments } from "../../tools/text/getopt.ts";
import { withUsage } from "../shared/help.ts";

const OPTIONS =
  "timeout,w,wait: conflict-exit-code,E: shared,s exclusive,x,e unlock,u nonblock,n,nb,nonblocking close,o no-fork,F verbose";

/** Exit codes from sysexits.h. */
const [USAGE, BAD_DATA, NO_INPUT] = [64, 65, 66];

class Refusal extends Error {
  constructor(
    message: string,
    readonly code: number,
  ) {
    super(message);
  }
}

const flock: ShellCommand = async (io) => {
  const options = new Arguments(io.argv, OPTIONS, 1);
  const misused =
    io.argv.length === 0
      ? "flock: not enough arguments\nTry 'flock --help' for more information.\n"
      : options.misuse("flock");
  if (misused !== undefined) {
    io.stderr.write(misused);
    return USAGE;
  }
  try {
    return await run(options, io);
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
    io.stderr.write(`flock: ${error.message}\n`);
    return error.code;
  }
};

/** The command to run under the lock, or undefined if a file descriptor is locked. */
function commandOf([, ...words]: readonly string[]): readonly string[] | undefined {
  if (words[0] !== "-c" && words[0] !== "--command") return words.length === 0 ? undefined : words;
  if (words.length !== 2) throw new Refusal("-c requires exactly one command argument", USAGE);
  return ["sh", "-c", words[1]!];
}

async function run(options: Arguments, io: ProgramIo): Promise<number> {
  const [name] = options.words;
  const wait = options.value("timeout");
  const conflict = Number(options.value("conflict-exit-code") ?? 1);
  if (wait !== undefined && !/^(?:\d+\.?\d*|\.\d+)$/.test(wait))
    throw new Refusal(`invalid timeout value: '${wait}'`, USAGE);
  if (!(conflict >= 0 && conflict <= 255)) throw new Refusal("exit code out of range (expected 0 to 255)", USAGE);
  if (name === undefined) throw new Refusal("requires file descriptor, file or directory", USAGE);
  const command = commandOf(options.words);
  if (command === undefined) {
    const number = /^\d+$/.test(name) ? Number(name) : undefined;
    if (number === undefined) throw new Refusal(`bad file descriptor: '${name}'`, USAGE);
    const open = io.descriptor?.(number);
    if (open?.file === undefined) throw new Refusal(`${name}: Bad file descriptor`, BAD_DATA);
    const key = fileKey(open.file);
    const had = await take(key, open, options, io);
    if (had) open.onClose(() => unlock(key, open));
    return had ? 0 : conflict;
  }
  const file = opened(name, io);
  const owner = {};
  const key = fileKey(file);
  try {
    if (!(await take(key, owner, options, io))) return conflict;
    return (await io.spawn?.(command, {})) ?? 127;
  } finally {
    unlock(key, owner);
    closeSync(file);
  }
}

/** A directory can be locked too, but not opened for writing. */
function opened(name: string, io: ProgramIo): number {
  try {
    return openSync(io.path(name), constants.O_RDONLY | constants.O_CREAT, 0o666);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "EISDIR") return openSync(io.path(name), constants.O_RDONLY);
    throw new Refusal(`cannot open lock file ${name}: ${fileError(error)}`, NO_INPUT);
  }
}

async function take(key: string, owner: object, options: Arguments, io: ProgramIo): Promise<boolean> {
  const report = (text: string): void => void (options.has("verbose") && io.stderr.write(`flock: ${text}\n`));
  if (options.has("unlock")) {
    unlock(key, owner);
    return true;
  }
  const kind = options.has("shared") ? "shared" : "exclusive";
  if (lock(key, owner, kind)) return true;
  const wait = options.value("timeout");
  if (options.has("nonblock") || Number(wait) === 0) {
    report("failed to get lock");
    return false;
  }
  const limits = wait === undefined ? [] : [AbortSignal.timeout(Math.min(Number(wait) * 1000, 2 ** 31 - 1))];
  const has = await locked(key, owner, kind, AbortSignal.any([io.signal, ...limits]));
  if (!has) report("timeout while waiting to get lock");
  return has;
}

export const commands: Commands = {
  flock: withUsage("flock [OPTION]... FILE COMMAND [ARGUMENT]... | FILE -c LINE | DESCRIPTOR", `+${OPTIONS}`, flock),
};
