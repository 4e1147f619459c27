/** Parses grep's command line. */
import { Arguments } from "../text/getopt.ts";
import { USAGE } from "./help.ts";

export type Language = "basic" | "extended" | "fixed" | "perl";

export interface Glob {
  readonly pattern: string;
  readonly includes: boolean;
}

/** Where patterns come from. */
export type PatternSource = { readonly text: string } | { readonly file: string };

export interface GrepOptions {
  readonly language: Language;
  /** if there are none, the first operand is the pattern */
  readonly patterns: readonly PatternSource[];
  readonly files: readonly string[];
  readonly ignoresCase: boolean;
  readonly wholeWords: boolean;
  readonly wholeLines: boolean;
  readonly inverts: boolean;
  /** what to print for each file */
  readonly shows: "lines" | "count" | "matching names" | "other names" | "nothing";
  readonly most: number;
  /** context lines; undefined for no context and no group separators */
  readonly before: number | undefined;
  readonly after: number | undefined;
  /** printed between groups of lines; undefined for none */
  readonly separator: string | undefined;
  readonly onlyMatching: boolean;
  readonly numbers: boolean;
  readonly offsets: boolean;
  readonly tabs: boolean;
  /** undefined: print file names only if there are several files */
  readonly names: boolean | undefined;
  readonly nulAfterNames: boolean;
  readonly label: string;
  readonly quietAboutFiles: boolean;
  /** the line terminator */
  readonly end: "\n" | "\0";
  readonly binary: "binary" | "text" | "without-match";
  readonly directories: "read" | "recurse" | "skip";
  readonly followsLinks: boolean;
  readonly fileGlobs: readonly Glob[];
  readonly globFiles: readonly string[];
  readonly directoryGlobs: readonly string[];
  readonly color: "always" | "never" | "auto";
  readonly asks: "help" | "version" | undefined;
  /** an obsolete option was given */
  readonly isObsolete: boolean;
}

export class UsageError extends Error {}

const SPEC =
  "A,after-context: G,basic-regexp B,before-context: U,binary binary-files: b,byte-offset color,colour:: C,context: c,count R,dereference-recursive " +
  "D,devices: d,directories: exclude: exclude-dir: exclude-from: E,extended-regexp f,file: l,files-with-matches L,files-without-match " +
  "F,fixed-regexp,fixed-strings group-separator: help include: T,initial-tab i,ignore-case v,invert-match label: line-buffered n,line-number " +
  "x,line-regexp m,max-count: h,no-filename no-group-separator no-ignore-case s,no-messages Z,null z,null-data o,only-matching P,perl-regexp " +
  "q,quiet,silent r,recursive e,regexp: a,text u,unix-byte-offsets V,version H,with-filename w,word-regexp 0 1 2 3 4 5 6 7 8 9 I X: y";

const LANGUAGES: Readonly<Record<string, Language>> = { G: "basic", E: "extended", F: "fixed", P: "perl" };
const DIRECTORIES = ["read", "recurse", "skip"] as const;

/** @param language the default syntax, for egrep and fgrep @throws UsageError */
export function readCommandLine(argv: readonly string[], language: Language | undefined): GrepOptions {
  const { given: read, words, problem } = new Arguments(argv, SPEC);
  if (problem !== undefined) throw new UsageError(`grep: ${problem}\n${USAGE}`);
  const options = read.map(({ name, value = "" }) => ({ name, value }));
  const given = new Map(options.map(({ name, value }) => [name, value]));
  const has = (name: string): boolean => given.has(name);
  const values = (name: string): string[] => options.filter((one) => one.name === name).map((one) => one.value);
  const refuse = (why: string): never => {
    throw new UsageError(`grep: ${why}\n`);
  };
  const last = (names: string): string | undefined =>
    options.findLast(({ name }) => names.includes(name) && name.length === 1)?.name;

  const languages = new Set([
    ...(language === undefined ? [] : [language]),
    ...options.flatMap(({ name }) => LANGUAGES[name] ?? []),
  ]);
  if (languages.size > 1 && (languages.has("perl") || languages.size > 2 || !languages.has("basic")))
    refuse("conflicting matchers specified");
  const digits = options.flatMap(({ name }) => (/^\d$/.test(name) ? [name] : [])).join("");
  const contextOf = (name: string): number | undefined => {
    const value = given.get(name) ?? given.get("C") ?? (digits === "" ? undefined : digits);
    if (value !== undefined && !/^\d+$/.test(value)) refuse(`${value}: invalid context length argument`);
    return value === undefined ? undefined : Number(value);
  };
  const most = given.get("m") ?? "-1";
  if (!/^[+-]?\d+[kKMGTPEZY]?B?$/.test(most)) refuse("invalid max count");
  const binary = has("binary-files")
    ? given.get("binary-files")!
    : has("a")
      ? "text"
      : has("I")
        ? "without-match"
        : "binary";
  if (binary !== "binary" && binary !== "text" && binary !== "without-match")
    return refuse("unknown binary-files type");
  const directories =
    last("dRr") === "d"
      ? DIRECTORIES.find((one) => one.startsWith(given.get("d")!))
      : last("Rr") === undefined
        ? "read"
        : "recurse";
  if (directories === undefined) {
    const valid = DIRECTORIES.map((one) => `  - ‘${one}’\n`).join("");
    throw new UsageError(
      `grep: invalid argument ‘${given.get("d")!}’ for ‘--directories’\nValid arguments are:\n${valid}${USAGE}`,
    );
  }
  if (has("D") && !/^(read|skip)$/.test(given.get("D")!)) refuse("unknown devices method");
  const color = given.get("color");
  const when =
    color === undefined || /^(never|no|none)$/.test(color)
      ? "never"
      : /^(always|yes|force)$/.test(color)
        ? "always"
        : "auto";
  if (when === "auto" && !/^(auto|tty|if-tty|)$/.test(color!)) throw new UsageError(USAGE);
  const patterns = options.flatMap(({ name, value }): PatternSource[] =>
    name === "e" ? [{ text: value }] : name === "f" ? [{ file: value }] : [],
  );
  const asks = has("V") ? "version" : has("help") ? "help" : undefined;
  if (patterns.length === 0 && words.length === 0 && asks === undefined) throw new UsageError(USAGE);
  const lists = last("lL");
  return {
    language:
      languages.has("basic") && languages.size > 1
        ? (LANGUAGES[last("GEFP")!] ?? "basic")
        : ([...languages][0] ?? "basic"),
    patterns: patterns.length > 0 ? patterns : words.slice(0, 1).map((text) => ({ text })),
    files: patterns.length > 0 ? words : words.slice(1),
    ignoresCase: options.findLast(({ name }) => /^(i|y|no-ignore-case)$/.test(name))?.name.length === 1,
    wholeWords: has("w"),
    wholeLines: has("x"),
    inverts: has("v"),
    shows: has("q")
      ? "nothing"
      : lists === "l"
        ? "matching names"
        : lists === "L"
          ? "other names"
          : has("c")
            ? "count"
            : "lines",
    most: most.startsWith("-") ? Number.POSITIVE_INFINITY : Number.parseInt(most, 10),
    before: contextOf("B"),
    after: contextOf("A"),
    separator:
      options.findLast(({ name }) => name.endsWith("group-separator"))?.name === "no-group-separator"
        ? undefined
        : (given.get("group-separator") ?? "--"),
    onlyMatching: has("o"),
    numbers: has("n"),
    offsets: has("b"),
    tabs: has("T"),
    names: last("Hh") === undefined ? undefined : last("Hh") === "H",
    nulAfterNames: has("Z"),
    label: given.get("label") ?? "(standard input)",
    quietAboutFiles: has("s"),
    end: has("z") ? "\0" : "\n",
    binary,
    directories,
    followsLinks: last("Rr") === "R",
    fileGlobs: options.flatMap(({ name, value }) =>
      name === "include" || name === "exclude" ? [{ pattern: value, includes: name === "include" }] : [],
    ),
    globFiles: values("exclude-from"),
    directoryGlobs: values("exclude-dir"),
    color: when,
    asks,
    isObsolete: has("u"),
  };
}
