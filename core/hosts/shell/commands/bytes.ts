/** dd and truncate: files by their size. */
import type { ProgramIo } from "../../../programs/program.ts";
import { fileError } from "../../../programs/text/file-errors.ts";
import type { Commands, ShellCommand } from "./command.ts";
import { endlessDevice } from "./devices.ts";
import { openMade, writeMade } from "./made.ts";
import { statOf } from "./own-path.ts";
import { bytesOf } from "./sizes.ts";
import { Refusal, type Tool, tool } from "./tool.ts";
import { quoted } from "./quoted.ts";
import { closeSync, existsSync, openSync, readSync, truncateSync, writeSync } from "../../../ground/platform/rights/fs.ts";

const sizeOf = (text: string): number => bytesOf(text) ?? Number.NaN;

const dd: ShellCommand = async (io) => {
  const given = new Map(io.argv.map((word) => [word.slice(0, word.indexOf("=")), word.slice(word.indexOf("=") + 1)] as const));
  const known = new Set(["if", "of", "bs", "ibs", "obs", "count", "skip", "seek", "conv", "status", "oflag", "iflag"]);
  const wrong = io.argv.find((word) => !known.has(word.slice(0, Math.max(0, word.indexOf("=")))));
  const [bs = 0, count = 0, skip = 0, seek = 0] = [
    given.get("bs") ?? given.get("ibs") ?? "512",
    given.get("count") ?? "0",
    given.get("skip") ?? "0",
    given.get("seek") ?? "0",
  ].map(sizeOf);
  if (wrong !== undefined || !(bs > 0) || [count, skip, seek].some(Number.isNaN)) {
    io.stderr.write(wrong === undefined ? "dd: invalid number\n" : `dd: unrecognized operand ‘${wrong}’\nTry 'dd --help' for more information.\n`);
    return 1;
  }
  const started = Date.now();
  const limit = given.has("count") ? count * bs : Number.POSITIVE_INFINITY;
  const of = given.get("of");
  const truncates = !(given.get("conv") ?? "").includes("notrunc");
  let target: number | undefined;
  let total = 0;
  try {
    if (of !== undefined && of !== "/dev/null") target = openMade(io, of, (truncates && seek === 0) || !existsSync(io.path(of)) ? "w" : "r+");
    for await (const part of inputOf(given.get("if"), io, bs, skip * bs, limit)) {
      if (target !== undefined) writeSync(target, part, 0, part.length, seek * bs + total);
      else if (of === undefined) io.stdout.write(part);
      total += part.length;
      if (io.signal.aborted) break;
    }
  } catch (error) {
    const code = (error as NodeJS.ErrnoException).code;
    if (code === undefined) throw error;
    io.stderr.write(`dd: failed to open '${given.get("if") ?? of ?? ""}': ${fileError(error)}\n`);
    return 1;
  } finally {
    if (target !== undefined) closeSync(target);
  }
  if (given.get("status") !== "none") io.stderr.write(report(total, bs, (Date.now() - started) / 1000 || 0.001));
  return io.signal.aborted ? 130 : 0;
};

function report(total: number, bs: number, seconds: number): string {
  const records = `${Math.floor(total / bs)}+${total % bs === 0 ? 0 : 1}`;
  const short = (size: number): string =>
    size < 1000
      ? `${size} B`
      : size < 1e6
        ? `${(size / 1e3).toPrecision(2)} kB`
        : size < 1e9
          ? `${(size / 1e6).toPrecision(2)} MB`
          : `${(size / 1e9).toPrecision(2)} GB`;
  return `${records} records in\n${records} records out\n${total} bytes (${short(total)}) copied, ${Number(seconds.toPrecision(6))} s, ${short(Math.round(total / seconds))}/s\n`;
}

async function* inputOf(name: string | undefined, io: ProgramIo, bs: number, from: number, limit: number): AsyncGenerator<Buffer> {
  if (name === undefined) {
    let at = 0;
    for await (const part of io.stdin) {
      const wanted = part.subarray(Math.max(0, from - at), Math.max(0, from + limit - at));
      at += part.length;
      if (wanted.length > 0) yield wanted;
    }
    return;
  }
  const endless = endlessDevice(name);
  if (endless !== undefined) {
    for (let left = limit; left > 0 && !io.signal.aborted; left -= bs) yield endless(Math.min(bs, left));
    return;
  }
  const file = openSync(io.path(name), "r");
  try {
    for (let at = from; at < from + limit;) {
      const block = Buffer.alloc(Math.min(bs, from + limit - at));
      const count = readSync(file, block, 0, block.length, at);
      if (count === 0) return;
      at += count;
      yield block.subarray(0, count);
    }
  } finally {
    closeSync(file);
  }
}

/** `10K`, `+5`, `-5`, `<5` (at most), `>5` (at least), `/5` and `%5` (a multiple, below or above) */
const CHANGED: Readonly<Record<string, (before: number, size: number) => number>> = {
  "": (_, size) => size,
  "+": (before, size) => before + size,
  "-": (before, size) => Math.max(0, before - size),
  "<": Math.min,
  ">": Math.max,
  "/": (before, size) => Math.floor(before / size) * size,
  "%": (before, size) => Math.ceil(before / size) * size,
};

function truncate(call: Tool): void {
  const { io } = call;
  const [given, model] = [call.value("s"), call.value("r")];
  if (given === undefined && model === undefined) throw new Refusal("you must specify either ‘--size’ or ‘--reference’", true);
  if (call.words.length === 0) throw new Refusal("missing file operand", true);
  const [, sign, text] = /^([-+<>/%]?)(.*)$/s.exec(given ?? "+0")!;
  const size = bytesOf(text!);
  if (size === undefined) throw new Refusal(`Invalid number: ‘${given!}’`);
  const known = model === undefined ? undefined : statOf(io, model);
  if (model !== undefined && known === undefined) throw new Refusal(`cannot stat ${quoted(model)}: No such file or directory`);
  for (const name of call.words) {
    const before = statOf(io, name)?.size;
    if (before === undefined && call.has("c")) continue;
    try {
      if (before === undefined) writeMade(io, name, Buffer.alloc(0));
      truncateSync(io.path(name), CHANGED[sign!]!(known?.size ?? before ?? 0, size));
    } catch (error) {
      call.fail(`cannot open ${quoted(name)} for writing: ${fileError(error)}`);
    }
  }
}

export const commands: Commands = { dd, truncate: tool("truncate", "c,no-create r,reference: s,size:", truncate) };
