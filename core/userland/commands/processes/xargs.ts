/** xargs: runs a command with arguments read from the input. */
import { wholeOf } from "../../tools/text/input.ts";
import type { Commands, ShellCommand } from "../command.ts";
import { piecesOf } from "../shared/file-chunks.ts";
import { fileError } from "../../../base/platform/errno-text.ts";
import { Arguments } from "../../tools/text/getopt.ts";
import { quotedIfNeeded } from "../shared/quoted.ts";
import { withUsage } from "../shared/help.ts";

interface Options {
  /** the item delimiter; if undefined, whitespace splits items and quotes apply */
  readonly end: string | undefined;
  /** the placeholder that is replaced with an input line */
  readonly place: string | undefined;
  readonly most: number;
  readonly lines: number;
  /** maximum size of a command line */
  readonly bytes: number;
  /** the end-of-file string */
  readonly last: string | undefined;
  readonly quiet: boolean;
  readonly shown: boolean;
  readonly side: number;
  readonly file: string | undefined;
  readonly command: readonly string[];
}

const BYTES_MAX = 128 * 1024;

const SPEC =
  "+n,max-args: L,max-lines: P,max-procs: I: i:: replace:: d,delimiter: a,arg-file: l:: s: E: 0,null r,no-run-if-empty t,verbose x,exit p";

/** @returns the error message, if any */
function read(argv: readonly string[]): Options | string {
  const options = new Arguments(argv, SPEC);
  if (options.problem !== undefined) return options.misuse("xargs")!;
  for (const letter of ["n", "L", "l"]) {
    const count = options.value(letter) ?? "1";
    if (!/^\d+$/.test(count) || Number(count) < 1) {
      const problem = /^-?\d+$/.test(count)
        ? `value ${count} for -${letter} option should be >= 1`
        : `invalid number "${count}" for -${letter} option`;
      return `xargs: ${problem}\nTry 'xargs --help' for more information.\n`;
    }
  }
  const { words } = options;
  const place = options.last("I", "i", "replace");
  const given = options.value("d");
  const end = options.has("0")
    ? "\0"
    : given === undefined
      ? undefined
      : given.replace(/^\\([nt0])$/, (_, letter: string) => ({ n: "\n", t: "\t", 0: "\0" })[letter]!);
  return {
    end,
    place: place && (options.value(place) ?? "{}"),
    most: Number(options.value("n") ?? Infinity),
    lines: Number(options.value("L") ?? (options.has("l") ? (options.value("l") ?? 1) : Infinity)),
    bytes: options.has("s") ? Number(options.value("s")) - ((words.join(" ") || "echo").length + 2) : BYTES_MAX,
    last: options.value("E"),
    quiet: options.has("r"),
    shown: options.has("t"),
    side: Number(options.value("P") ?? 1) || 64,
    file: options.value("a"),
    command: words.length > 0 ? words : ["echo"],
  };
}

/** Splits on whitespace, honoring quotes and backslashes. Returns undefined for an unmatched quote. */
function wordsOf(text: string, last: string | undefined): string[][] | undefined {
  const lines: string[][] = [];
  for (const line of text.split("\n")) {
    const words: string[] = [];
    for (const match of line.matchAll(/(?:[^\s'"\\]|\\.|"[^"]*"|'[^']*')+|['"]/g)) {
      if (/^['"]$/.test(match[0])) return undefined;
      words.push(
        match[0].replace(
          /\\(.)|"([^"]*)"|'([^']*)'/g,
          (_, char?: string, double?: string, single?: string) => char ?? double ?? single ?? "",
        ),
      );
    }
    const end = last === undefined ? -1 : words.indexOf(last);
    if (end >= 0) words.length = end;
    if (words.length > 0) lines.push(words);
    if (end >= 0) break;
  }
  return lines;
}

function rounds(text: string, options: Options): string[][] | undefined {
  const { end, place, most, lines } = options;
  if (place !== undefined) {
    const each =
      end === undefined
        ? text
            .split("\n")
            .map((line) =>
              line
                .trimStart()
                .replace(
                  /\\(.)|"([^"]*)"|'([^']*)'/g,
                  (_, char?: string, double?: string, single?: string) => char ?? double ?? single ?? "",
                ),
            )
        : text.split(end);
    return each.filter((line, at) => line !== "" || (end !== undefined && at < each.length - 1)).map((line) => [line]);
  }
  const read =
    end === undefined
      ? wordsOf(text, options.last)
      : text
          .replace(new RegExp(`${end === "\0" ? "\\0" : end.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&")}$`), "")
          .split(end)
          .map((word) => [word]);
  if (read === undefined) return undefined;
  const all = text === "" ? [] : read;
  const made: string[][] = [];
  let size = Infinity;
  if (lines !== Infinity) {
    for (let at = 0; at < all.length; at += lines) made.push(all.slice(at, at + lines).flat());
    return made;
  }
  for (const word of all.flat()) {
    if ((made.at(-1)?.length ?? Infinity) >= most || size + word.length > options.bytes) {
      made.push([]);
      size = 0;
    }
    made.at(-1)!.push(word);
    size += word.length + 1;
  }
  return made;
}

const xargs: ShellCommand = async (io, shell) => {
  const options = read(io.argv);
  if (typeof options === "string") {
    io.stderr.write(options);
    return 1;
  }
  let input: Buffer;
  try {
    input = await wholeOf(piecesOf(options.file ?? "-", io, shell));
  } catch (error) {
    io.stderr.write(`xargs: Cannot open input file ‘${options.file ?? "-"}’: ${fileError(error)}\n`);
    return 1;
  }
  const { command, place, shown, side } = options;
  const made = rounds(input.toString("utf8"), options);
  if (made === undefined) {
    io.stderr.write("xargs: unmatched quote; by default quotes are special to xargs unless you use the -0 option\n");
    return 1;
  }
  if (made.length === 0 && !options.quiet && place === undefined) made.push([]);
  let status = 0;
  let next = 0;
  const nothing = { stdin: (async function* () {})() };
  const worker = async (): Promise<void> => {
    while (next < made.length && !io.signal.aborted && status < 124) {
      const words = made[next++]!;
      const argv =
        place === undefined ? [...command, ...words] : command.map((word) => word.replaceAll(place, words[0]!));
      if (shown) io.stderr.write(`${argv.map(quotedIfNeeded).join(" ")}\n`);
      const code = (await io.spawn?.(argv, {}, options.file === undefined ? nothing : {})) ?? 127;
      if (code === 126 || code === 127) status = code;
      else if (code === 255) {
        io.stderr.write(`xargs: ${argv[0]}: exited with status 255; aborting\n`);
        status = 124;
      } else if (code !== 0) status = Math.max(status, 123);
    }
  };
  await Promise.all(Array.from({ length: Math.min(side, made.length) }, worker));
  return status;
};

export const commands: Commands = { xargs: withUsage("xargs [OPTION]... [COMMAND [ARGUMENT]...]", SPEC, xargs) };
