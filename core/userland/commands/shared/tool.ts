/** What the small programs have in common: options, files and input, and how they say what is wrong. */
import type { ProgramIo } from "../../../programs/program.ts";
import { fileError } from "../../../base/platform/system-words.ts";
import type { ShellCommand, ShellControl } from "../command.ts";
import { endlessDevice } from "../../tools/text/devices.ts";
import { mustFit } from "../../tools/text/input.ts";
import { Arguments, Refusal } from "../../tools/text/getopt.ts";
import { piecesOf } from "./file-chunks.ts";
import { named } from "./quoted.ts";
import { Accounts } from "../../accounts.ts";
import { tellsOfItself, withHelp } from "./help.ts";

export { Refusal } from "../../tools/text/getopt.ts";

/** What one gets of a file without end who wants all of it. */
const ENDLESS_BYTES = 1024 * 1024;
/** More, each a text of its own, would not fit into the lab's memory. */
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
    if (this.problem !== undefined) throw new Refusal(this.problem, true);
    this.accounts = new Accounts(shell.host.files);
  }

  /** Says what is wrong, and goes on. */
  fail(text: string): void {
    this.io.stderr.write(`${this.name}: ${text}\n`);
    this.code = this.trouble;
  }

  /** @param data text as bytes: one character for each */
  write(data: string): void {
    if (data !== "") this.io.stdout.write(Buffer.from(data, "latin1"));
  }

  /** A word that must be there. */
  operand(at: number): string {
    const word = this.words[at];
    if (word !== undefined) return word;
    throw new Refusal(at === 0 ? "missing operand" : `missing operand after ‘${this.words[at - 1]!}’`, true);
  }

  noMoreThan(count: number): void {
    if (this.words.length > count) throw new Refusal(`extra operand ‘${this.words[count]!}’`, true);
  }

  /** A file as it comes, or the input for "-". @throws an error of the file system */
  pieces(file: string): AsyncGenerator<Buffer> {
    return piecesOf(file, this.io, this.shell);
  }

  /** The whole, or so many bytes of it. What was read beyond them goes back. */
  async bytes(file: string, most = endlessDevice(file) === undefined ? Infinity : ENDLESS_BYTES): Promise<Buffer> {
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

  /** The texts of all files that were named, or of the input. @param complaint about one that cannot be read */
  async *texts(
    files: readonly string[] = this.words,
    complaint = (file: string, why: string): string => `${named(file)}: ${why}`,
  ): AsyncGenerator<string> {
    for (const file of files.length === 0 ? ["-"] : files) {
      const text = await this.text(file).catch((error: unknown) => {
        if (this.io.signal.aborted) throw error;
        this.fail(complaint(file, fileError(error)));
      });
      if (text !== undefined) yield text;
    }
  }

  /** All lines as they come, some at a time. Only the last one of a file may lack its end. */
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
        this.fail(`${named(file)}: ${fileError(error)}`);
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

/** Without their ends; the last one need not have one. */
export function linesOf(text: string, end = "\n"): string[] {
  const lines = text.split(end, LINES_MAX + 1);
  if (lines.length > LINES_MAX) throw new Refusal("memory exhausted");
  if (lines.at(-1) === "") lines.pop();
  return lines;
}

/** GNU's diffutils say their name once more. */
const TWICE: ReadonlySet<string> = new Set(["cmp", "diff"]);

/**
 * @param spec as {@link Arguments} reads it
 * @param run gives an exit code where it is another than that of what went wrong
 * @param trouble the exit code when something did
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
      if (tellsOfItself(call, name, spec, io)) return 0;
      return (await run(call)) ?? call.code;
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
      io.stderr.write(
        `${named(name)}: ${error.message}\n${error.hint ? `${TWICE.has(name) ? `${name}: ` : ""}Try '${name} --help' for more information.\n` : ""}`,
      );
      return trouble;
    }
  };
}
