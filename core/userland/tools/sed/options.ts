/** Parses sed's command line. */
import { Arguments } from "../text/getopt.ts";
import { USAGE } from "./help.ts";

/** A piece of the script, and where it stands. */
export type ScriptPart = { readonly text: string } | { readonly file: string };

export interface SedOptions {
  readonly script: readonly ScriptPart[];
  readonly files: readonly string[];
  readonly quiet: boolean;
  readonly extended: boolean;
  /** each file by itself: with lines that count from one, and a last line */
  readonly separate: boolean;
  /** undefined: files are left alone. What is added to the names of copies; "": there are none */
  readonly inPlace: string | undefined;
  readonly followsLinks: boolean;
  readonly unbuffered: boolean;
  readonly posix: boolean;
  /** commands that touch other files are refused */
  readonly sandbox: boolean;
  /** ends a line */
  readonly end: "\n" | "\0";
  /** for the command `l` */
  readonly width: number;
  readonly asks: "help" | "version" | undefined;
}

/** The command line makes no sense. */
export class UsageError extends Error {}

const SPEC =
  "b,binary r,regexp,regexp-extended debug i:: in-place:: e,expression: f,file: follow-symlinks l,line-length: z,null-data,zero-terminated " +
  "n,quiet,silent posix sandbox s,separate u,unbuffered version h,help E V:";

const WIDTH = 70;

/** @throws UsageError */
export function readCommandLine(argv: readonly string[]): SedOptions {
  const { given: read, words, problem } = new Arguments(argv, SPEC);
  if (problem !== undefined) throw new UsageError(`sed: ${problem}\n${USAGE}`);
  const options = read.map(({ name, value = "" }) => ({ name: name === "in-place" ? "i" : name, value }));
  const given = new Map(options.map(({ name, value }) => [name, value]));
  const has = (name: string): boolean => given.has(name);
  const script = options.flatMap(({ name, value }): ScriptPart[] =>
    name === "e" ? [{ text: value }] : name === "f" ? [{ file: value }] : [],
  );
  const asks = has("h") ? "help" : has("version") ? "version" : undefined;
  if (script.length === 0 && words.length === 0 && asks === undefined) throw new UsageError(USAGE);
  const width = given.get("l") ?? String(WIDTH);
  if (!/^\d+$/.test(width)) throw new UsageError(`sed: invalid line length: ${width}\n`);
  if (has("debug")) throw new UsageError("sed: --debug is not supported in the lab\n");
  return {
    script: script.length > 0 ? script : words.slice(0, 1).map((text) => ({ text })),
    files: script.length > 0 ? words : words.slice(1),
    quiet: has("n"),
    extended: has("r") || has("E"),
    separate: has("s") || has("i"),
    inPlace: given.get("i"),
    followsLinks: has("follow-symlinks"),
    unbuffered: has("u"),
    posix: has("posix"),
    sandbox: has("sandbox"),
    end: has("z") ? "\0" : "\n",
    width: Number(width),
    asks,
  };
}
