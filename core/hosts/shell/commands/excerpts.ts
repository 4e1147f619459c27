/** head and tail: parts of texts, as GNU's coreutils give them. */
import type { ProgramIo } from "../../../programs/program.ts";
import { pause } from "../../../ground/platform/pause.ts";
import type { Commands, ShellCommand, ShellControl } from "./command.ts";
import { endlessDevice } from "./devices.ts";
import { piecesOf } from "./pieces.ts";
import { allProcesses } from "./processes.ts";
import { quoted } from "./quoted.ts";
import { Arguments } from "../../../programs/text/getopt.ts";

const NEWLINE = 0x0a;
const FOLLOW_MS = 200;

async function read(io: ProgramIo, shell: ShellControl, file: string): Promise<Buffer> {
  if (file !== "-") return Buffer.from(await shell.fileSystem.readFileBuffer(shell.fileSystem.resolvePath(io.cwd, file)));
  const parts: Buffer[] = [];
  for await (const part of io.stdin) parts.push(part);
  return Buffer.concat(parts);
}

function failure(error: unknown): string {
  return String(error).includes("EISDIR") ? "Is a directory" : String(error).includes("EACCES") ? "Permission denied" : "No such file or directory";
}

/** Where line `count` (from 0) begins; the end where there are fewer. */
function startOfLine(text: Buffer, count: number): number {
  let at = 0;
  for (let line = 0; line < count && at < text.length; line++) {
    const end = text.indexOf(NEWLINE, at);
    at = end < 0 ? text.length : end + 1;
  }
  return at;
}

function lineCount(text: Buffer): number {
  let count = 0;
  for (let at = text.indexOf(NEWLINE); at >= 0; at = text.indexOf(NEWLINE, at + 1)) count++;
  return text.length > 0 && text.at(-1) !== NEWLINE ? count + 1 : count;
}

/** "5", "-5" (all but the last), "+5" (from the fifth on), "10K" */
interface Amount {
  readonly sign: string;
  readonly count: number;
}

function amountOf(text: string): Amount | undefined {
  const match = /^([+-]?)(\d+)(b|[kKMG](?:i?B)?)?$/.exec(text);
  if (match === null) return undefined;
  const unit = match[3] === undefined ? 1 : match[3] === "b" ? 512 : 1024 ** ("KMG".indexOf(match[3][0]!.toUpperCase()) + 1);
  return { sign: match[1]!, count: Number(match[2]) * unit };
}

function headOf(text: Buffer, { sign, count }: Amount, bytes: boolean): Buffer {
  if (bytes) return text.subarray(0, sign === "-" ? Math.max(0, text.length - count) : count);
  return text.subarray(0, startOfLine(text, sign === "-" ? Math.max(0, lineCount(text) - count) : count));
}

function tailOf(text: Buffer, { sign, count }: Amount, bytes: boolean): Buffer {
  if (bytes) return text.subarray(sign === "+" ? Math.max(0, count - 1) : Math.max(0, text.length - count));
  return text.subarray(startOfLine(text, sign === "+" ? Math.max(0, count - 1) : Math.max(0, lineCount(text) - count)));
}

/** Reads no further than it must: what writes into the pipe ends with it, and what it has read too far goes back. */
async function first(io: ProgramIo, shell: ShellControl, file: string, count: number, bytes: boolean): Promise<void> {
  let left = count;
  if (left === 0) return;
  for await (const chunk of piecesOf(file, io, shell)) {
    const end = bytes ? Math.min(left, chunk.length) : startOfLine(chunk, left);
    io.stdout.write(chunk.subarray(0, end));
    left -= bytes ? end : chunk.subarray(0, end).filter((byte) => byte === NEWLINE).length;
    await io.stdout.drained?.();
    if (left > 0) continue;
    if (file === "-") io.stdin.unread?.(chunk.subarray(end));
    return;
  }
}

/** Leaves out the beginning, and gives on what follows as it comes. */
async function rest(io: ProgramIo, count: number, bytes: boolean): Promise<void> {
  let left = Math.max(0, count - 1);
  for await (const chunk of io.stdin) {
    const start = bytes ? Math.min(left, chunk.length) : startOfLine(chunk, left);
    left -= bytes ? start : chunk.subarray(0, start).filter((byte) => byte === NEWLINE).length;
    io.stdout.write(chunk.subarray(start));
    await io.stdout.drained?.();
  }
}

const ENDS = "lines,n: bytes,c: sleep-interval,s: pid: quiet,q,silent verbose,v retry";

function ends(program: "head" | "tail", part: typeof headOf): ShellCommand {
  return async (io, shell) => {
    const refuse = (why: string): number => {
      io.stderr.write(`${program}: ${why}\n`);
      return 1;
    };
    // the old form: -5, and tail's +5
    const old = program === "tail" ? /^(?:-(?=\d)|(?=\+\d))(\+?\d+)$/ : /^-(\d+)$/;
    const argv = io.argv.map((word, at) => (/^-[ncs]$/.test(io.argv[at - 1] ?? "") ? word : word.replace(old, "--lines=$1")));
    const options = new Arguments(argv, program === "tail" ? `${ENDS} follow,f:: F` : ENDS);
    const follows = options.has("follow") || options.has("F");
    if (options.problem !== undefined) return refuse(`${options.problem}\nTry '${program} --help' for more information.`);
    const pid = options.value("pid");
    if (pid !== undefined && !/^\d+$/.test(pid)) return refuse(`invalid PID: ‘${pid}’`);
    const bytes = options.value("bytes");
    const amount = amountOf(bytes ?? options.value("lines") ?? "10");
    if (amount === undefined) return refuse(`invalid number of ${bytes === undefined ? "lines" : "bytes"}: ‘${bytes ?? options.value("lines")!}’`);
    const files = options.words.length === 0 ? ["-"] : options.words;
    const titled = options.has("verbose") || (files.length > 1 && !options.has("quiet"));
    const seen = new Map<string, number>();
    let shown = "";
    let code = 0;
    const title = (file: string): void => {
      if (titled && shown !== file) io.stdout.write(`${shown === "" ? "" : "\n"}==> ${file === "-" ? "standard input" : file} <==\n`);
      shown = file;
    };
    for (const file of files) {
      try {
        if (program === "head" && amount.sign === "" && (file === "-" || endlessDevice(file) !== undefined)) {
          title(file);
          await first(io, shell, file, amount.count, bytes !== undefined);
          continue;
        }
        if (program === "tail" && file === "-" && amount.sign === "+") {
          title(file);
          await rest(io, amount.count, bytes !== undefined);
          continue;
        }
        const text = await read(io, shell, file);
        title(file);
        io.stdout.write(part(text, amount, bytes !== undefined));
        // an input that has ended brings no more
        if (file !== "-") seen.set(file, text.length);
      } catch (error) {
        const why = failure(error);
        code = refuse(why !== "Is a directory" ? `cannot open ${quoted(file)} for reading: ${why}` : `error reading ${quoted(file)}: ${why}`);
        if (options.has("F") || options.has("retry")) seen.set(file, 0);
      }
    }
    if (follows && seen.size === 0 && code !== 0) return refuse("no files remaining");
    for (let goesOn = follows && seen.size > 0; goesOn && !io.signal.aborted;) {
      await pause(FOLLOW_MS, io.signal);
      // what the process wrote last is still shown
      goesOn = pid === undefined || allProcesses(shell).some((row) => row.pid === Number(pid));
      for (const [file, before] of seen) {
        // it may come back
        const text = await read(io, shell, file).catch(() => undefined);
        if (text === undefined || text.length === before) continue;
        if (text.length < before) io.stderr.write(`tail: ${file}: file truncated\n`);
        title(file);
        io.stdout.write(text.subarray(text.length < before ? 0 : before));
        seen.set(file, text.length);
      }
    }
    return follows && io.signal.aborted ? 130 : code;
  };
}

export const commands: Commands = { head: ends("head", headOf), tail: ends("tail", tailOf) };
