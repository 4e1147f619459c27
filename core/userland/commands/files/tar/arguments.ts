/**
 * Parses tar's command line. Options may omit the dash (`tar xzf`), and some apply only to the names that follow them.
 */
import { posix } from "node:path";
import { Arguments as Options } from "../../../tools/text/getopt.ts";

export const SPEC =
  "create,c extract,x,get list,t append,r update,u compare,d,diff gzip,z,gunzip,ungzip auto-compress,a verbose,v to-stdout,O absolute-names,P " +
  "preserve-permissions,p,same-permissions keep-old-files,k skip-old-files overwrite unlink-first,U touch,m dereference,h sparse,S recursion " +
  "no-recursion remove-files numeric-owner same-owner no-same-owner,o no-same-permissions one-file-system ignore-failed-read wildcards no-wildcards " +
  "null full-time xattrs acls selinux bzip2,j xz,J zstd file,f: directory,C: files-from,T: exclude: exclude-from,X: strip-components: owner: group: " +
  "mtime: format,H: sort: blocking-factor,b: warning: transform,xform: show-transformed-names,show-stored-names use-compress-program,I:";

export type Verb = "create" | "extract" | "list" | "compare" | "append" | "update";

/** A name or a file of names, with the options that precede it. */
export interface Member {
  readonly name: string;
  readonly isList: boolean;
  readonly directory: string;
  readonly excluded: readonly string[];
  readonly recurses: boolean;
}

export interface Arguments {
  readonly verb: Verb;
  readonly members: readonly Member[];
  /** the most recent -C directory */
  readonly directory: string;
  readonly excluded: readonly string[];
  /** number of -v options */
  readonly verbosity: number;
  /** warnings about options that follow all names and so have no effect */
  readonly late: readonly string[];
  has(option: string): boolean;
  value(option: string): string | undefined;
  values(option: string): readonly string[];
}

export class UsageError extends Error {
  constructor(
    message: string,
    readonly code = 64,
  ) {
    super(message);
  }
}

const VERBS: readonly Verb[] = ["create", "extract", "list", "compare", "append", "update"];

/** Rewrites `tar xzf FILE` as `tar -x -z -f FILE`. */
function withDashes(argv: readonly string[]): readonly string[] {
  const [first = "-", ...rest] = argv;
  if (first.startsWith("-")) return argv;
  return [
    ...[...first].flatMap((letter) => [`-${letter}`, ...(SPEC.includes(`,${letter}:`) ? rest.splice(0, 1) : [])]),
    ...rest,
  ];
}

/** @param linesOf reads a file's lines, for -X @throws Misuse */
export function readArguments(argv: readonly string[], linesOf: (file: string) => readonly string[]): Arguments {
  const first = new Options(withDashes(argv), SPEC);
  // every compressor except gzip is rejected in the same way
  const packer = first
    .value("use-compress-program")
    ?.replace(/^\s*(?:\S*\/)?(\S*).*/s, (_, name: string) => (/^(?:gzip|gunzip|pigz)$/.test(name) ? "--gzip" : "--xz"));
  const options = packer === undefined ? first : new Options([packer, ...withDashes(argv)], SPEC);
  if (options.problem !== undefined) throw new UsageError(options.problem);
  const verbs = VERBS.filter((verb) => options.has(verb));
  if (verbs.length === 0)
    throw new UsageError("You must specify one of the '-Acdtrux', '--delete' or '--test-label' options", 2);
  if (verbs.length > 1)
    throw new UsageError("You may not specify more than one '-Acdtrux', '--delete' or  '--test-label' option", 2);
  const members: Member[] = [];
  const late: string[] = [];
  let excluded: readonly string[] = [];
  let [directory, recurses, taken] = [".", true, 0];
  const add = (name: string, isList = false): void => {
    members.push({ name, isList, directory, excluded, recurses });
    late.length = 0;
  };
  for (const { name, value = "", wordsBefore = 0 } of options.given) {
    while (taken < wordsBefore) add(options.words[taken++]!);
    if (name === "files-from") add(value, true);
    else if (name === "directory") {
      directory = value.startsWith("/") ? value : posix.join(directory, value);
      late.push(`-C ‘${value}’`);
    } else if (name === "exclude" || name === "exclude-from") {
      excluded = [...excluded, ...(name === "exclude" ? [value] : linesOf(value))];
      late.push(`--${name} ‘${value}’`);
    } else if (name === "recursion" || name === "no-recursion") {
      recurses = name === "recursion";
      late.push(`--${name}`);
    }
  }
  for (const name of options.words.slice(taken)) add(name);
  const verbosity = options.given.filter(({ name }) => name === "verbose").length;
  return Object.assign(options, { verb: verbs[0]!, members, directory, excluded, verbosity, late });
}
