/**
 * txn: reads three blocks of lines (comparisons, success requests, failure requests), each terminated by an empty line.
 */
import * as pb from "../../../base/proto/gen/etcdserverpb.ts";
import { type Command, Exit, ExitError } from "../../cobra/command.ts";
import { goQuote, goUnquote } from "../../go/quote.ts";
import { connected } from "../connection.ts";
import { printResult } from "../printers/index.ts";
import { badArguments, decimal, parseHex, readLines, splitArguments } from "./arguments.ts";
import { opFromArguments } from "./kv-requests.ts";

const RESULTS: Readonly<Record<string, number>> = {
  "=": pb.Compare_CompareResult.EQUAL,
  "!=": pb.Compare_CompareResult.NOT_EQUAL,
  ">": pb.Compare_CompareResult.GREATER,
  "<": pb.Compare_CompareResult.LESS,
};

/** Parses a Go string literal at the start of `text`, and returns it with the remainder; undefined if there is none. */
function literal(text: string): { readonly value: Buffer; readonly rest: string } | undefined {
  const match = /^(?:"(?:[^"\\]|\\.)*"|`[^`]*`)/.exec(text);
  if (match === null) return undefined;
  try {
    return { value: goUnquote(match[0]), rest: text.slice(match[0].length) };
  } catch {
    return undefined; // the caller reports a malformed comparison
  }
}

/** `mod("key") > "3"`, read as etcdctl's scanf does. @throws Error "malformed comparison: ..." */
export function parseCompare(line: string): pb.Compare {
  const open = line.indexOf("(");
  if (open < 0) throw new Error(`malformed comparison: ${line}`);
  const name = line.slice(0, open);
  const key = literal(line.slice(open + 1).trimStart());
  const operator = key === undefined ? null : /^\)\s+(\S+)(.*)$/s.exec(key.rest);
  const value = operator === null ? undefined : literal(operator[2]!.trimStart());
  if (key === undefined || operator === null || value === undefined)
    throw new Error(
      `malformed comparison: ${line}; got ${name}(${goQuote(key?.value ?? "")}) ${operator?.[1] ?? ""} ${goQuote(value?.value ?? "")}`,
    );
  const result = RESULTS[operator[1]!];
  if (result === undefined) throw new Error(`malformed comparison: ${line} (unknown operator ${operator[1]})`);
  const number = <T>(parse: (text: string) => T): T => {
    try {
      return parse(value.value.toString());
    } catch (error) {
      throw new Error(`invalid txn compare request: ${line}`, { cause: error });
    }
  };
  const compare = pb.Compare.create({ key: key.value, result });
  const target = pb.Compare_CompareTarget;
  switch (name) {
    case "ver":
    case "version":
      return { ...compare, target: target.VERSION, version: number(decimal) };
    case "c":
    case "create":
      return { ...compare, target: target.CREATE, createRevision: number(decimal) };
    case "m":
    case "mod":
      return { ...compare, target: target.MOD, modRevision: number(decimal) };
    case "val":
    case "value":
      return { ...compare, target: target.VALUE, value: value.value };
    case "lease":
      // upstream etcdctl panics here
      return { ...compare, target: target.LEASE, lease: number((text) => parseHex(text, "ParseInt")) };
    default:
      throw new Error(`malformed comparison: ${line} (unknown target ${name})`);
  }
}

const invalid = (message: string, cause?: unknown): ExitError => new ExitError(Exit.InvalidInput, message, { cause });

async function block<T>(
  lines: AsyncIterator<string>,
  parse: (line: string) => T | Promise<T>,
  failure: (error: Error) => ExitError,
): Promise<T[]> {
  const found: T[] = [];
  for (;;) {
    const next = await lines.next();
    if (next.done === true) throw invalid("EOF");
    const line = next.value.trim();
    if (line === "") return found;
    try {
      found.push(await parse(line));
    } catch (error) {
      throw failure(error as Error);
    }
  }
}

async function requestOf(line: string): Promise<pb.RequestOp> {
  const words = splitArguments(line);
  if (words.length < 2) throw new Error(`invalid txn compare request: ${line}`);
  try {
    return await opFromArguments(words);
  } catch (error) {
    if (error instanceof ExitError) throw error;
    throw new Error(`invalid txn request: ${line}`, { cause: error });
  }
}

/** A command's own argument errors keep their exit code. */
const asExit = (error: Error): ExitError => (error instanceof ExitError ? error : invalid(error.message, error));

export const txnCommand: Command = {
  use: "txn [options]",
  short: "Txn processes all the requests in one transaction",
  long:
    "Reads three blocks of lines from standard input, each terminated by an empty line: comparisons, requests to run if all of them are true,\n" +
    'and requests to run otherwise.\n\n  mod("key1") > "0"\n\n  put key1 "overwritten"\n\n  put key1 "created"\n  put key2 "some extra key"',
  flags: [
    {
      name: "interactive",
      shorthand: "i",
      kind: "bool",
      default: "false",
      usage: "Input transaction in interactive mode",
    },
  ],
  run(flags, io) {
    if (flags.args.length !== 0) throw badArguments("txn command does not accept argument");
    return connected(flags, io, async (connection) => {
      const lines = readLines(io)[Symbol.asyncIterator]();
      const prompt = (text: string): void => {
        if (flags.bool("interactive")) io.stdout.write(`${text}\n`);
      };
      prompt("compares:");
      const compare = await block(lines, parseCompare, asExit);
      prompt("success requests (get, put, del):");
      const success = await block(lines, requestOf, asExit);
      prompt("failure requests (get, put, del):");
      const failure = await block(lines, requestOf, asExit);
      const response = await connection.ask((options) => connection.client.txn({ compare, success, failure }, options));
      printResult({ kind: "txn", response }, flags, io);
      return Exit.Success;
    });
  },
};
