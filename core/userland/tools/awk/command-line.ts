/** Parses awk's options and operands. */
import { fileError } from "../../../base/platform/errno-text.ts";
import type { ProgramIo } from "../../../programs/program.ts";
import { textOfBytes } from "./bytes.ts";
import { AwkError } from "./errors.ts";
import { readFileSync } from "../../../base/platform/permissions/fs.ts";

export interface CommandLine {
  /** undefined if none was given */
  readonly program: string | undefined;
  /** `name=value`, in order; `-F` becomes an assignment to FS */
  readonly assignments: readonly string[];
  /** files, mixed with assignments */
  readonly operands: readonly string[];
  /** `-W version` and similar options */
  readonly asked?: "version" | "help";
}

/** gawk's long options. */
const LONG: Readonly<Record<string, string>> = { "--field-separator": "-F", "--assign": "-v", "--file": "-f" };
const ASKED: Readonly<Record<string, "version" | "help">> = {
  "--version": "version",
  "-V": "version",
  version: "version",
  v: "version",
  "--help": "help",
  "-h": "help",
  help: "help",
  usage: "help",
};
/** gawk and mawk options that request what is already the default. */
const IDLE = /^--(posix|traditional|re-interval|non-decimal-data|sandbox|lint)$/;

const NOTHING: CommandLine = { program: undefined, assignments: [], operands: [] };

export async function readCommandLine({ argv, path, stdin }: ProgramIo): Promise<CommandLine> {
  const assignments: string[] = [];
  const texts: string[] = [];
  let at = 0;
  for (; at < argv.length; at++) {
    const word = argv[at]!;
    if (word === "--") {
      at++;
      break;
    }
    if (!word.startsWith("-") || word === "-") break;
    if (ASKED[word] !== undefined) return { ...NOTHING, asked: ASKED[word] };
    if (IDLE.test(word)) continue;
    const [long, joined] = word.startsWith("--")
      ? [word.split("=")[0]!, word.includes("=") ? word.slice(word.indexOf("=") + 1) : ""]
      : [undefined, word.slice(2)];
    const option = long === undefined ? word.slice(0, 2) : LONG[long];
    if (option === undefined || !/^-[FvfW]$/.test(option)) throw new AwkError(`not an option: ${word}`);
    const value = joined === "" ? argv[++at] : joined;
    if (value === undefined) throw new AwkError(`option ${option} lacks argument`);
    if (option === "-F") assignments.push(`FS=${value}`);
    else if (option === "-v") assignments.push(value);
    else if (option === "-f")
      texts.push(value === "-" || value === "/dev/stdin" ? await whole(stdin) : programFile(path, value));
    else if (ASKED[value] !== undefined) return { ...NOTHING, asked: ASKED[value] };
  }
  const program = texts.length > 0 ? texts.join("\n") : argv[at++];
  return { program, assignments, operands: argv.slice(at) };
}

function programFile(path: ProgramIo["path"], name: string): string {
  try {
    return textOfBytes(readFileSync(path(name)));
  } catch (error) {
    throw new AwkError(`cannot open ${name} (${fileError(error)})`, { cause: error });
  }
}

async function whole(stdin: ProgramIo["stdin"]): Promise<string> {
  const parts: Buffer[] = [];
  for await (const part of stdin) parts.push(part);
  return textOfBytes(Buffer.concat(parts));
}
