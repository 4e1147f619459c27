/** read and mapfile. */
import { mustFit } from "../../tools/text/input.ts";
import { Arguments } from "../../tools/text/getopt.ts";
import { pause } from "../../../base/platform/pause.ts";
import { fileError } from "../../../base/platform/errno-text.ts";
import { assign } from "../parameters.ts";
import { quote } from "../quote.ts";
import type { OpenFile } from "../streams.ts";
import type { BuiltinCall, Builtins } from "./builtin.ts";
import type { Process } from "../processes.ts";

const NEWLINE = 10;

interface Piece {
  readonly bytes: Buffer;
  /** "cut" means a timeout or a signal; undefined means EOF */
  readonly end: "found" | "count" | "cut" | undefined;
}

/** Reads up to the delimiter `end` or a given count. The rest stays for the next reader. */
async function upTo(process: Process, file: OpenFile, end: number, count: number, signal: AbortSignal): Promise<Piece> {
  const parts: Buffer[] = [];
  for (let size = 0; ;) {
    const chunk = await process.read(file, signal).catch((error: unknown) => {
      if (signal.aborted) return "cut" as const;
      throw error;
    });
    if (chunk === undefined || chunk === "cut") return { bytes: Buffer.concat(parts), end: chunk };
    const found = end < 0 ? -1 : chunk.indexOf(end);
    const left = count - size;
    if (found >= 0 && found < left) {
      file.unread(chunk.subarray(found + 1));
      return { bytes: Buffer.concat([...parts, chunk.subarray(0, found)]), end: "found" };
    }
    if (chunk.length >= left) {
      file.unread(chunk.subarray(left));
      return { bytes: Buffer.concat([...parts, chunk.subarray(0, left)]), end: "count" };
    }
    parts.push(chunk);
    mustFit((size += chunk.length));
    // an input that is always ready never blocks, so the signal must be checked explicitly
    if (signal.aborted) return { bytes: Buffer.concat(parts), end: "cut" };
  }
}

/** Precedes a character that was escaped with a backslash. */
const MARK = "\0";

/** As many fields as there are names; the last one takes the rest. */
function fieldsOf(text: string, separators: string, count: number): string[] {
  const isBlank = (char: string | undefined): boolean =>
    char !== undefined && /[ \t\n]/.test(char) && separators.includes(char);
  const isSeparator = (char: string): boolean => separators.includes(char);
  const fields: string[] = [];
  let at = 0;
  while (isBlank(text[at])) at++;
  while (at < text.length && fields.length < count - 1) {
    let field = "";
    for (; at < text.length && !isSeparator(text[at]!); at++) field += text[at] === MARK ? text[++at]! : text[at];
    fields.push(field);
    while (isBlank(text[at])) at++;
    if (at < text.length && isSeparator(text[at]!) && !isBlank(text[at])) {
      at++;
      while (isBlank(text[at])) at++;
    }
  }
  let rest = text.slice(at);
  while (isBlank(rest.at(-1)) && rest.at(-2) !== MARK) rest = rest.slice(0, -1);
  // a single trailing separator terminates the last field; several are part of its text
  if (rest !== "" && isSeparator(rest.at(-1)!) && ![...rest.slice(0, -1)].some(isSeparator)) rest = rest.slice(0, -1);
  return [...fields, rest.replaceAll(MARK, "")];
}

async function read({ argv, shell, run, fail }: BuiltinCall): Promise<number> {
  const names: string[] = [];
  const flags: Record<string, string> = {};
  for (let at = 1; at < argv.length; at++) {
    const word = argv[at]!;
    if (names.length > 0 || !/^-./.test(word)) {
      names.push(word);
      continue;
    }
    if (word === "--") {
      names.push(...argv.slice(at + 1));
      break;
    }
    for (let letter = 1; letter < word.length; letter++) {
      const flag = word[letter]!;
      if (!"adeinNprstu".includes(flag)) {
        shell.complain(
          `read: -${flag}: invalid option\nread: usage: read [-ers] [-a array] [-d delim] [-i text] [-n nchars] [-N nchars] [-p prompt] [-t timeout] [-u fd] [name ...]`,
        );
        return 2;
      }
      if ("ers".includes(flag)) flags[flag] = "";
      else {
        flags[flag] = letter + 1 < word.length ? word.slice(letter + 1) : (argv[++at] ?? "");
        break;
      }
    }
  }
  const wrong = names.find((name) => !/^[A-Za-z_]\w*(\[.*\])?$/s.test(name));
  if (wrong !== undefined) return fail(`\`${wrong}': not a valid identifier`);
  if (!/^\+?\d*\.?\d*$/.test(flags["t"] ?? "")) return fail(`${flags["t"]}: invalid timeout specification`);
  const amount = flags["N"] ?? flags["n"];
  if (amount !== undefined && !/^\s*\+?\d+\s*$/.test(amount)) return fail(`${amount}: invalid number`);
  const number = Number(flags["u"] ?? 0);
  const file = shell.descriptors.get(number);
  if (file?.input === undefined) return fail(noInput(flags["u"]));
  if (flags["t"] !== undefined && Number(flags["t"]) === 0) return (await hasInput(file, shell.process)) ? 0 : 1;
  if (flags["p"] !== undefined && file.input.isTerminal) shell.say(2, flags["p"]);
  const count = Number(amount ?? Infinity);
  const end =
    flags["N"] !== undefined
      ? -1
      : flags["d"] === undefined
        ? NEWLINE
        : flags["d"] === ""
          ? 0
          : Buffer.from(flags["d"])[0]!;
  const found = await timedLine(file, end, count, flags, shell.process).catch((error: unknown) => fileError(error));
  if (typeof found === "string") return fail(`read error: ${number}: ${found}`);
  const { line, status } = found;
  const separators = shell.variables.text("IFS") ?? " \t\n";
  if (flags["a"] !== undefined) {
    const all =
      line === ""
        ? []
        : fieldsOf(line, separators, Infinity).filter((field, at, fields) => field !== "" || at < fields.length - 1);
    shell.variables.declare(flags["a"], {}, { kind: "list" });
    shell.variables.setElements(
      flags["a"],
      all.map((field) => [undefined, field]),
      false,
    );
    return status;
  }
  const fields =
    names.length === 0 || flags["N"] !== undefined
      ? [line.replaceAll(MARK, "")]
      : fieldsOf(line, separators, names.length);
  for (const [at, name] of (names.length === 0 ? ["REPLY"] : names).entries())
    assign(shell, ...(await run.words.element(name)), fields[at] ?? "");
  return status;
}

/** `read -t 0`: whether a read would return immediately, which includes EOF. No input is consumed. */
async function hasInput(file: OpenFile, process: Process): Promise<boolean> {
  const over = new AbortController();
  void pause(1, process.signal).then(() => over.abort());
  try {
    // elapsed time is irrelevant if the read completed, because other tasks may have run since
    const chunk = await process.read(file, over.signal);
    if (chunk !== undefined) file.unread(chunk);
    return true;
  } catch {
    return !over.signal.aborted;
  }
}

async function timedLine(
  file: OpenFile,
  end: number,
  count: number,
  flags: Readonly<Record<string, string>>,
  process: Process,
): Promise<{ readonly line: string; readonly status: number }> {
  const { signal } = process;
  const over = new AbortController();
  // a regular file never blocks, so bash sets no timeout for it
  const limitMs = Math.min(Number(flags["t"]) * 1000, 2 ** 31 - 1);
  const limit =
    flags["t"] === undefined || file.input?.seeks === true ? undefined : setTimeout(() => over.abort(), limitMs);
  const stopped = limit === undefined ? signal : AbortSignal.any([signal, over.signal]);
  if (flags["s"] !== undefined) file.input?.setEcho?.(false);
  try {
    let line = "";
    for (;;) {
      const piece = await upTo(process, file, end, count - line.length, stopped);
      const status =
        piece.end === "cut" && over.signal.aborted ? 142 : piece.end === "cut" || piece.end === undefined ? 1 : 0;
      const text = piece.bytes.toString("utf8").replaceAll(MARK, "");
      if (flags["r"] !== undefined) return { line: line + text, status };
      const continues = piece.end === "found" && end === NEWLINE && (/\\+$/.exec(text)?.[0].length ?? 0) % 2 === 1;
      line += (continues ? text.slice(0, -1) : text).replace(/\\([\s\S]?)/g, (_, char: string) =>
        char === "" ? "" : MARK + char,
      );
      if (!continues) return { line, status };
    }
  } finally {
    clearTimeout(limit);
    if (flags["s"] !== undefined) file.input?.setEcho?.(true);
  }
}

/** The error for a `-u` descriptor that cannot be read. */
function noInput(descriptor = "0"): string {
  return `${descriptor}: invalid file descriptor${/^\d+$/.test(descriptor) ? ": Bad file descriptor" : " specification"}`;
}

async function mapfile({ argv, shell, run, fail }: BuiltinCall): Promise<number> {
  const options = new Arguments(argv.slice(1), "+t d: n: s: u: O: C: c:");
  if (options.problem !== undefined) return fail(options.problem, 2);
  const flags = Object.fromEntries(options.given.map(({ name, value = "" }) => [name, value]));
  const [name = "MAPFILE"] = options.words;
  const file = shell.descriptors.get(Number(flags["u"] ?? 0));
  if (file?.input === undefined) return fail(noInput(flags["u"]));
  const end = flags["d"] === undefined ? NEWLINE : flags["d"] === "" ? 0 : Buffer.from(flags["d"])[0]!;
  const most = Number(flags["n"] ?? 0) || Infinity;
  const lines: string[] = [];
  for (let skipped = Number(flags["s"] ?? 0); lines.length < most;) {
    // an unreadable input has no lines
    const piece = await upTo(shell.process, file, end, Infinity, shell.process.signal).catch((): Piece => ({
      bytes: Buffer.alloc(0),
      end: undefined,
    }));
    if (shell.process.signal.aborted) return 1;
    if (piece.end === undefined && piece.bytes.length === 0) break;
    const line =
      piece.bytes.toString("utf8") +
      (flags["t"] === undefined && piece.end !== undefined && end !== 0 ? String.fromCharCode(end) : "");
    if (skipped > 0) skipped--;
    else {
      lines.push(line);
      const at = Number(flags["O"] ?? 0) + lines.length - 1;
      if (flags["C"] !== undefined && lines.length % Number(flags["c"] ?? 5000) === 0)
        await run.runText({ text: `${flags["C"]} ${at} ${quote(line)}`, line: shell.line });
    }
    if (piece.end === undefined) break;
  }
  const first = Number(flags["O"] ?? 0);
  shell.variables.declare(name, {}, { kind: "list" });
  shell.variables.setElements(
    name,
    lines.map((line, at) => [first + at, line]),
    flags["O"] !== undefined,
  );
  return 0;
}

export const input: Builtins = { read, mapfile, readarray: mapfile };
