/** grep: prints the lines that match a pattern. */
import { addAll } from "../../../base/platform/long-lists.ts";
import type { Program, ProgramIo } from "../../../programs/program.ts";
import { textOf } from "../text/bytes.ts";
import { ExpressionError } from "../../../base/expressions/expression-error.ts";
import { fileError } from "../../../base/platform/errno-text.ts";
import { isStandardInput, piecesOf } from "../text/input.ts";
import { TextOutput } from "../text/output.ts";
import { HELP, VERSION } from "./help.ts";
import { type Matcher, matcherOf } from "./matcher.ts";
import { type GrepOptions, type Language, type PatternSource, readCommandLine, UsageError } from "./options.ts";
import { Printer } from "./printer.ts";
import { Search } from "./search.ts";
import { targetsOf } from "./targets.ts";
import { statSync } from "../../../base/platform/permissions/fs.ts";

const TROUBLE = 2;

/** A read error whose message was supplied by the reader. */
export class ReadError extends Error {}

/** The file reader, which zgrep replaces with one that decompresses. */
export type Read = (io: ProgramIo, path: string) => AsyncIterable<Buffer>;

async function wholeText(io: ProgramIo, file: string): Promise<string> {
  const parts: Buffer[] = [];
  try {
    for await (const part of piecesOf(io, file)) parts.push(part);
  } catch (error) {
    throw new UsageError(`grep: ${file}: ${fileError(error)}\n`, { cause: error });
  }
  return textOf(Buffer.concat(parts));
}

/** Each line is a pattern. */
async function patternsOf(sources: readonly PatternSource[], io: ProgramIo): Promise<string[]> {
  const patterns: string[] = [];
  for (const source of sources) {
    const text = "text" in source ? source.text : await wholeText(io, source.file);
    if ("text" in source || text !== "") addAll(patterns, text.replace("text" in source ? "" : /\n$/, "").split("\n"));
  }
  return [...new Set(patterns)];
}

/** The width of the largest possible line number or byte offset in the file. */
function widthOf(path: string | undefined): number {
  return String(path === undefined ? 2n ** 63n - 1n : statSync(path).size).length;
}

async function search(options: GrepOptions, matcher: Matcher, io: ProgramIo, read: Read): Promise<number> {
  const output = new TextOutput(io.stdout);
  const printer = new Printer(
    options,
    matcher,
    output,
    options.color === "always" || (options.color === "auto" && io.stdout.isTerminal),
  );
  const finder = new Search(options, matcher, printer, output, io.signal);
  const { shows } = options;
  let hasFailed = false;
  let hasFound = false;
  const complain = (text: string): void => {
    hasFailed = true;
    output.flush();
    if (!options.quietAboutFiles) io.stderr.write(`grep: ${text}\n`);
  };
  for (const { path, name, isInDirectory } of targetsOf(options, io, complain)) {
    const shownName = (options.names ?? (isInDirectory || options.files.length > 1)) ? name : undefined;
    const unread = isStandardInput(path) ? (rest: Buffer): void => io.stdin.unread?.(rest) : undefined;
    try {
      if (options.tabs) printer.numberWidth = widthOf(isStandardInput(path) ? undefined : io.path(path));
      const { count, isBinary } = await finder.run(read(io, path), shownName, unread);
      hasFound ||= count > 0;
      if (shows === "count") printer.count(shownName, count);
      else if (shows === (count > 0 ? "matching names" : "other names")) printer.name(name, "\n");
      output.flush();
      if (isBinary) io.stderr.write(`grep: ${name}: binary file matches\n`);
    } catch (error) {
      if (error instanceof ReadError) {
        hasFailed = true;
        io.stderr.write(`${error.message}\n`);
      } else complain(`${name}: ${fileError(error)}`);
    }
    if (io.signal.aborted) return 130;
    if (hasFound && shows === "nothing") return 0;
  }
  return hasFailed ? TROUBLE : hasFound ? 0 : 1;
}

/** @param language the default syntax, for egrep and fgrep */
export function grepAs(language?: Language, read: Read = piecesOf): Program {
  return async (io) => {
    const refuse = (text: string): number => {
      io.stderr.write(text);
      return TROUBLE;
    };
    try {
      const options = readCommandLine(io.argv, language);
      if (options.asks !== undefined) {
        io.stdout.write(options.asks === "help" ? HELP : VERSION);
        return 0;
      }
      if (options.isObsolete) io.stderr.write("grep: warning: --unix-byte-offsets (-u) is obsolete\n");
      const patterns = await patternsOf(options.patterns, io);
      const matcher = matcherOf(patterns, options, (warning) => io.stderr.write(`grep: warning: ${warning}\n`));
      return options.most === 0 ? 1 : await search(options, matcher, io, read);
    } catch (error) {
      if (error instanceof UsageError) return refuse(error.message);
      if (error instanceof ExpressionError) return refuse(`grep: ${error.message}\n`);
      throw error;
    }
  };
}

export const grep = grepAs();
