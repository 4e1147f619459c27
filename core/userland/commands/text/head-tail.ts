/** Shared by head and tail: options, and reading part of a file. */
import type { ProgramIo } from "../../../programs/program.ts";
import { pause } from "../../../base/platform/pause.ts";
import type { ShellCommand } from "../command.ts";
import { fileError } from "../../../base/platform/errno-text.ts";
import { statOf } from "../shared/file-lookup.ts";
import { piecesOf } from "../shared/file-chunks.ts";
import { allProcesses } from "../../process-list.ts";
import { quoted } from "../shared/quoted.ts";
import { Arguments } from "../../tools/text/getopt.ts";

const NEWLINE = 0x0a;
const FOLLOW_MS = 200;

/** Reads the first chunk eagerly, so that errors on opening the file surface here. */
async function opened(pieces: AsyncGenerator<Buffer>): Promise<AsyncIterable<Buffer>> {
  const start = await pieces.next();
  return (async function* () {
    try {
      if (start.done === true) return;
      yield start.value;
      yield* pieces;
    } finally {
      await pieces.return(undefined);
    }
  })();
}

/** The offset of line `count` (zero-based), or the end if there are fewer lines. */
function startOfLine(text: Buffer, count: number): number {
  let at = 0;
  for (let line = 0; line < count && at < text.length; line++) {
    const end = text.indexOf(NEWLINE, at);
    at = end < 0 ? text.length : end + 1;
  }
  return at;
}

function newlinesIn(text: Buffer): number {
  let count = 0;
  for (let at = 0; at < text.length; at++) if (text[at] === NEWLINE) count++;
  return count;
}

const lineCount = (text: Buffer): number => newlinesIn(text) + (text.length > 0 && text.at(-1) !== NEWLINE ? 1 : 0);

/** "5", "-5" (all but the last five), "+5" (starting at the fifth), "10K" */
interface Amount {
  readonly sign: string;
  readonly count: number;
}

function amountOf(text: string): Amount | undefined {
  const match = /^([+-]?)(\d+)(b|[kKMG](?:i?B)?)?$/.exec(text);
  if (match === null) return undefined;
  const unit =
    match[3] === undefined ? 1 : match[3] === "b" ? 512 : 1024 ** ("KMG".indexOf(match[3][0]!.toUpperCase()) + 1);
  return { sign: match[1]!, count: Number(match[2]) * unit };
}

/** The part of one file to print. */
export interface Excerpt {
  readonly io: ProgramIo;
  readonly file: string;
  readonly pieces: AsyncIterable<Buffer>;
  readonly count: number;
  /** count bytes instead of lines */
  readonly bytes: boolean;
}

const sizeOf = (text: Buffer, bytes: boolean): number => (bytes ? text.length : newlinesIn(text));
const placeOf = (text: Buffer, count: number, bytes: boolean): number =>
  bytes ? Math.min(count, text.length) : startOfLine(text, count);

/** Reads no more than necessary, so that the pipe's writer stops too. Any excess is pushed back. */
async function first({ io, file, pieces, count, bytes }: Excerpt): Promise<void> {
  let left = count;
  for await (const chunk of pieces) {
    const end = placeOf(chunk, left, bytes);
    io.stdout.write(chunk.subarray(0, end));
    left -= sizeOf(chunk.subarray(0, end), bytes);
    await io.stdout.drained?.();
    if (left > 0) continue;
    if (file === "-") io.stdin.unread?.(chunk.subarray(end));
    return;
  }
}

/** Skips the beginning, and streams the rest. */
export async function rest({ io, pieces, count, bytes }: Excerpt): Promise<void> {
  let left = Math.max(0, count - 1);
  for await (const chunk of pieces) {
    const start = placeOf(chunk, left, bytes);
    left -= sizeOf(chunk.subarray(0, start), bytes);
    io.stdout.write(chunk.subarray(start));
    await io.stdout.drained?.();
  }
}

/** Buffers only the tail, and prints either the tail or everything before it. */
export async function splitAtTail({ io, pieces, count, bytes }: Excerpt, shown: "front" | "end"): Promise<void> {
  const held: { readonly chunk: Buffer; readonly size: number }[] = [];
  let all = 0;
  for await (const chunk of pieces) {
    held.push({ chunk, size: sizeOf(chunk, bytes) });
    all += held.at(-1)!.size;
    while (held.length > 1 && all - held[0]!.size > count) {
      const { chunk: front, size } = held.shift()!;
      all -= size;
      if (shown === "front") io.stdout.write(front);
    }
    await io.stdout.drained?.();
  }
  const text = Buffer.concat(held.map(({ chunk }) => chunk));
  const border = placeOf(text, Math.max(0, (bytes ? text.length : lineCount(text)) - count), bytes);
  io.stdout.write(shown === "front" ? text.subarray(0, border) : text.subarray(border));
}

export const headOf = (excerpt: Excerpt, sign: string): Promise<void> =>
  sign === "-" ? splitAtTail(excerpt, "front") : first(excerpt);

export const HEAD_OPTIONS = "lines,n: bytes,c: sleep-interval,s: pid: quiet,q,silent verbose,v retry";
export const TAIL_OPTIONS = `${HEAD_OPTIONS} follow,f:: F`;

export function headOrTailCommand(program: "head" | "tail", part: typeof headOf): ShellCommand {
  return async (io, shell) => {
    const refuse = (why: string): number => {
      io.stderr.write(`${program}: ${why}\n`);
      return 1;
    };
    // the obsolete form: -5, and tail's +5
    const old = program === "tail" ? /^(?:-(?=\d)|(?=\+\d))(\+?\d+)$/ : /^-(\d+)$/;
    const argv = io.argv.map((word, at) =>
      /^-[ncs]$/.test(io.argv[at - 1] ?? "") ? word : word.replace(old, "--lines=$1"),
    );
    const options = new Arguments(argv, program === "tail" ? TAIL_OPTIONS : HEAD_OPTIONS);
    const follows = options.has("follow") || options.has("F");
    if (options.problem !== undefined)
      return refuse(`${options.problem}\nTry '${program} --help' for more information.`);
    const pid = options.value("pid");
    if (pid !== undefined && !/^\d+$/.test(pid)) return refuse(`invalid PID: ‘${pid}’`);
    const bytes = options.value("bytes");
    const amount = amountOf(bytes ?? options.value("lines") ?? "10");
    if (amount === undefined)
      return refuse(
        `invalid number of ${bytes === undefined ? "lines" : "bytes"}: ‘${bytes ?? options.value("lines")!}’`,
      );
    const files = options.words.length === 0 ? ["-"] : options.words;
    const titled = options.has("verbose") || (files.length > 1 && !options.has("quiet"));
    const seen = new Map<string, number>();
    let shown = "";
    let code = 0;
    const title = (file: string): void => {
      if (titled && shown !== file)
        io.stdout.write(`${shown === "" ? "" : "\n"}==> ${file === "-" ? "standard input" : file} <==\n`);
      shown = file;
    };
    /** Reads a file from an offset, and records the position reached in `seen`. */
    async function* piecesFrom(file: string, from: number): AsyncGenerator<Buffer> {
      // stdin has no more data after EOF
      if (file === "-") return yield* piecesOf(file, io, shell);
      let at = from;
      for await (const piece of piecesOf(file, io, shell, from)) {
        seen.set(file, (at += piece.length));
        yield piece;
      }
      seen.set(file, at);
    }
    const lengthOf = (file: string): number | undefined => (file === "-" ? undefined : statOf(io, file)?.size);
    for (const file of files) {
      try {
        const { sign, count } = amount;
        const from =
          program === "tail" && bytes !== undefined && sign !== "+" ? Math.max(0, (lengthOf(file) ?? 0) - count) : 0;
        const pieces = file === "-" ? piecesFrom(file, 0) : await opened(piecesFrom(file, from));
        title(file);
        // do not wait for input if none of it is needed
        if (program === "tail" || sign === "-" || count > 0 || file !== "-")
          await part({ io, file, pieces, count, bytes: bytes !== undefined }, sign);
      } catch (error) {
        if (io.signal.aborted) return 130;
        const why = fileError(error);
        code = refuse(
          why !== "Is a directory"
            ? `cannot open ${quoted(file)} for reading: ${why}`
            : `error reading ${quoted(file)}: ${why}`,
        );
        if (options.has("F") || options.has("retry")) seen.set(file, 0);
      }
    }
    if (follows && seen.size === 0 && code !== 0) return refuse("no files remaining");
    for (let goesOn = follows && seen.size > 0; goesOn && !io.signal.aborted;) {
      await pause(FOLLOW_MS, io.signal);
      // the process's final output is still printed
      goesOn = pid === undefined || allProcesses(shell.host).some((row) => row.pid === Number(pid));
      for (const [file, before] of seen) {
        // the file may reappear
        const length = lengthOf(file);
        if (length === undefined || length === before) continue;
        if (length < before) io.stderr.write(`tail: ${file}: file truncated\n`);
        const pieces = await opened(piecesFrom(file, length < before ? 0 : before)).catch(() => undefined);
        if (pieces === undefined) continue;
        title(file);
        await rest({ io, file, pieces, count: 0, bytes: true });
      }
    }
    return follows && io.signal.aborted ? 130 : code;
  };
}
