/**
 * Prompts for a password: without echo on a terminal, otherwise by reading a line from stdin (like speakeasy, the
 * library that etcdctl uses).
 */
import { Exit, ExitError } from "./cobra/command.ts";
import type { ProgramIo } from "./program.ts";

/** Reads stdin line by line, and buffers the excess for the next call. */
class StdinLines {
  private readonly input: AsyncIterator<Buffer>;
  private rest = Buffer.alloc(0);

  constructor(stdin: AsyncIterable<Buffer>) {
    this.input = stdin[Symbol.asyncIterator]();
  }

  /** The next line without its line ending; undefined at the end of input. */
  async next(): Promise<string | undefined> {
    for (;;) {
      const end = this.rest.findIndex((byte) => byte === 0x0a || byte === 0x0d);
      if (end >= 0) {
        const line = this.rest.subarray(0, end);
        const pair = this.rest[end] === 0x0d && this.rest[end + 1] === 0x0a;
        this.rest = this.rest.subarray(end + (pair ? 2 : 1));
        return edited(line);
      }
      const chunk = await this.input.next();
      if (chunk.done === true) {
        if (this.rest.length === 0) return undefined;
        const line = this.rest;
        this.rest = Buffer.alloc(0);
        return edited(line);
      }
      this.rest = Buffer.concat([this.rest, chunk.value]);
      // with echo off, the terminal passes Ctrl-C through as a byte
      if (this.rest.includes(0x03)) throw new ExitError(Exit.Interrupted, "interrupted");
    }
  }
}

/** Applies the backspaces in a line. */
function edited(line: Buffer): string {
  const characters: string[] = [];
  for (const character of line.toString()) {
    if (character === "\x7f" || character === "\b") characters.pop();
    else characters.push(character);
  }
  return characters.join("");
}

const readers = new WeakMap<AsyncIterable<Buffer>, StdinLines>();

/** Reads one line of stdin, and leaves the rest for the next reader. */
export function readStdinLine(io: ProgramIo): Promise<string | undefined> {
  let lines = readers.get(io.stdin);
  if (lines === undefined) readers.set(io.stdin, (lines = new StdinLines(io.stdin)));
  return lines.next();
}

/** @throws Error "EOF" at the end of input */
export async function askPassword(io: ProgramIo, prompt: string): Promise<string> {
  io.stdout.write(prompt);
  if (io.stdinIsTerminal) io.setEcho?.(false);
  try {
    const line = await readStdinLine(io);
    if (line === undefined) throw new Error("EOF");
    return line;
  } finally {
    if (io.stdinIsTerminal) io.setEcho?.(true);
    io.stdout.write("\n");
  }
}
