/** Parses sed's command line. */
import { Arguments } from "../text/getopt.ts";
import { USAGE } from "./help.ts";

/** A part of the script, given inline or as a file. */
export type ScriptPart = { readonly text: string } | { readonly file: string };

export interface SedOptions {
  readonly script: readonly ScriptPart[];
  readonly files: readonly string[];
  readonly quiet: boolean;
  readonly extended: boolean;
  /** treat files separately, each with its own line numbers and last line */
  readonly separate: boolean;
  /** the backup suffix for in-place editing; "" for no backups, undefined if files are not edited */
  readonly inPlace: string | undefined;
  readonly followsLinks: boolean;
  readonly unbuffered: boolean;
  readonly posix: boolean;
  /** reject commands that access other files */
  readonly sandbox: boolean;
  /** the line terminator */
  readonly end: "\n" | "\0";
  /** the line width of the `l` command */
  readonly width: number;
  readonly asks: "help" | "version" | undefined;
}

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
