/** The common base of the small commands: option parsing, reading files and input, and error reporting. */
import type { ProgramIo } from "../../../programs/program.ts";
import { fileError } from "../../../base/platform/errno-text.ts";
import type { ShellCommand, ShellControl } from "../command.ts";
import { infiniteDevice } from "../../tools/text/devices.ts";
import { mustFit } from "../../tools/text/input.ts";
import { Arguments, ToolError } from "../../tools/text/getopt.ts";
import { piecesOf } from "./file-chunks.ts";
import { quotedIfNeeded } from "./quoted.ts";
import { Accounts } from "../../accounts.ts";
import { printHelpOrVersion, withHelp } from "./help.ts";

export { ToolError } from "../../tools/text/getopt.ts";

/** The number of bytes returned when a command reads all of an infinite device. */
const ENDLESS_BYTES = 1024 * 1024;
/** More lines than this, each a separate string, would not fit in the lab's memory. */
const LINES_MAX = 10_000_000;

export class Tool extends Arguments {
  code = 0;
  readonly accounts: Accounts;

  constructor(
    readonly name: string,
    readonly io: ProgramIo,
    readonly shell: ShellControl,
    spec: string,
    private readonly trouble: number,
  ) {
    super(io.argv, withHelp(spec));
    if (this.problem !== undefined) throw new ToolError(this.problem, true);
    this.accounts = new Accounts(shell.host.files);
  }

  /** Reports an error and continues. */
  fail(text: string): void {
    this.io.stderr.write(`${this.name}: ${text}\n`);
    this.code = this.trouble;
  }

  /** @param data text as bytes: one character for each */
  write(data: string): void {
    if (data !== "") this.io.stdout.write(Buffer.from(data, "latin1"));
  }

  /** A required operand. */
  operand(at: number): string {
    const word = this.words[at];
    if (word !== undefined) return word;
    throw new ToolError(at === 0 ? "missing operand" : `missing operand after ‘${this.words[at - 1]!}’`, true);
  }

  noMoreThan(count: number): void {
    if (this.words.length > count) throw new ToolError(`extra operand ‘${this.words[count]!}’`, true);
  }

  /** Streams a file, or standard input for "-". @throws a file system error */
  pieces(file: string): AsyncGenerator<Buffer> {
    return piecesOf(file, this.io, this.shell);
  }

  /** Reads a whole file, or at most `most` bytes. Any excess read from standard input is pushed back. */
  async bytes(file: string, most = infiniteDevice(file) === undefined ? Infinity : ENDLESS_BYTES): Promise<Buffer> {
    const parts: Buffer[] = [];
    let size = 0;
    for await (const piece of this.pieces(file)) {
      parts.push(piece.subarray(0, most - size));
      mustFit((size += piece.length));
      if (size < most) continue;
      if (file === "-") this.io.stdin.unread?.(piece.subarray(piece.length - (size - most)));
      break;
    }
    return parts.length === 1 ? parts[0]! : Buffer.concat(parts);
  }

  async text(file: string): Promise<string> {
    return (await this.bytes(file)).toString("latin1");
  }

  /** The contents of each file, or of standard input. @param complaint builds the error for an unreadable file */
  async *texts(
    files: readonly string[] = this.words,
    complaint = (file: string, why: string): string => `${quotedIfNeeded(file)}: ${why}`,
  ): AsyncGenerator<string> {
    for (const file of files.length === 0 ? ["-"] : files) {
      const text = await this.text(file).catch((error: unknown) => {
        if (this.io.signal.aborted) throw error;
        this.fail(complaint(file, fileError(error)));
      });
      if (text !== undefined) yield text;
    }
  }

  /** Streams all lines in batches. Only a file's last line may lack its terminator. */
  async *lines(end = "\n"): AsyncGenerator<string> {
    for (const file of this.words.length === 0 ? ["-"] : this.words) {
      let left = "";
      try {
        for await (const piece of this.pieces(file)) {
          const text = piece.toString("latin1");
          const whole = text.lastIndexOf(end) + 1;
          if (whole > 0) yield left + text.slice(0, whole);
          left = whole > 0 ? text.slice(whole) : left + text;
          await this.io.stdout.drained?.();
        }
      } catch (error) {
        if (this.io.signal.aborted) return;
        this.fail(`${quotedIfNeeded(file)}: ${fileError(error)}`);
      }
      if (left !== "") yield left;
    }
  }

  async allText(): Promise<string> {
    let all = "";
    for await (const text of this.texts()) all += text;
    return all;
  }
}

/** Splits text into lines without their terminators; the last line need not have one. */
export function linesOf(text: string, end = "\n"): string[] {
  const lines = text.split(end, LINES_MAX + 1);
  if (lines.length > LINES_MAX) throw new ToolError("memory exhausted");
  if (lines.at(-1) === "") lines.pop();
  return lines;
}

/** GNU diffutils repeat the program name before the --help hint. */
const TWICE: ReadonlySet<string> = new Set(["cmp", "diff"]);

/**
 * @param spec in the format of {@link Arguments}
 * @param run may return an exit code that overrides the default
 * @param trouble the exit code after an error
 */
export function tool(
  name: string,
  spec: string,
  run: (call: Tool) => Promise<number | void> | number | void,
  trouble = 1,
): ShellCommand {
  return async (io, shell) => {
    try {
      const call = new Tool(name, io, shell, spec, trouble);
      if (printHelpOrVersion(call, name, spec, io)) return 0;
      return (await run(call)) ?? call.code;
    } catch (error) {
      if (!(error instanceof ToolError)) throw error;
      io.stderr.write(
        `${quotedIfNeeded(name)}: ${error.message}\n${error.hint ? `${TWICE.has(name) ? `${name}: ` : ""}Try '${name} --help' for more information.\n` : ""}`,
      );
      return trouble;
    }
  };
}
