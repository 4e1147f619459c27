/** dd: copies data in blocks. */
import { writeAll } from "../../tools/text/write-all.ts";
import { isStandardInput, piecesOf } from "../../tools/text/input.ts";
import type { ProgramIo } from "../../../programs/program.ts";
import { fileError } from "../../../base/platform/errno-text.ts";
import type { Commands, ShellCommand } from "../command.ts";
import { throwIfDiskFull, syncFile } from "../shared/fault-effects.ts";
import { openWithUmask } from "../shared/umask.ts";
import { statOf } from "../shared/file-lookup.ts";
import { bytesOf, fileLength } from "../shared/sizes.ts";
import { closeSync, existsSync, truncateSync } from "../../../base/platform/permissions/fs.ts";
import { withUsage, section } from "../shared/help.ts";

const sizeOf = (text: string): number => bytesOf(text) ?? Number.NaN;

const OPERANDS: ReadonlySet<string> = new Set([
  "if",
  "of",
  "bs",
  "ibs",
  "obs",
  "count",
  "skip",
  "seek",
  "conv",
  "status",
  "oflag",
  "iflag",
]);

const dd: ShellCommand = async (io, shell) => {
  const given = new Map(
    io.argv.map((word) => [word.slice(0, word.indexOf("=")), word.slice(word.indexOf("=") + 1)] as const),
  );
  const wrong = io.argv.find((word) => !OPERANDS.has(word.slice(0, Math.max(0, word.indexOf("=")))));
  const [bs = 0, count = 0, skip = 0, seek = 0] = [
    given.get("bs") ?? given.get("ibs") ?? "512",
    given.get("count") ?? "0",
    given.get("skip") ?? "0",
    given.get("seek") ?? "0",
  ].map(sizeOf);
  if (wrong !== undefined || !(bs > 0) || [count, skip, seek].some(Number.isNaN)) {
    io.stderr.write(
      wrong === undefined
        ? "dd: invalid number\n"
        : `dd: unrecognized operand ‘${wrong}’\nTry 'dd --help' for more information.\n`,
    );
    return 1;
  }
  const output = (operand: string, word: string): boolean => given.get(operand)?.split(",").includes(word) === true;
  const unit = (operand: string, flag: string): number => (output(operand, flag) ? 1 : bs);
  const started = Date.now();
  const limit = given.has("count") ? count * unit("iflag", "count_bytes") : Number.POSITIVE_INFINITY;
  const of = given.get("of");
  const syncsEach = output("oflag", "sync") || output("oflag", "dsync");
  let start = seek * unit("oflag", "seek_bytes");
  let target: number | undefined;
  let total = 0;
  let doing = `failed to open '${of}'`;
  let code = 0;
  try {
    if (of !== undefined && of !== "/dev/null") {
      target = openWithUmask(io, of, existsSync(io.path(of)) || output("conv", "nocreat") ? "r+" : "w");
      start = fileLength(start);
      // without notrunc, everything after the write position is lost
      if (!output("conv", "notrunc")) truncateSync(io.path(of), start);
      if (output("oflag", "append")) start = statOf(io, of)?.size ?? 0;
    }
    doing = `failed to open '${given.get("if")}'`;
    const input = inputOf(given.get("if") ?? "-", io, skip * unit("iflag", "skip_bytes"), limit);
    for await (const part of output("conv", "sync") ? padded(input, bs) : input) {
      doing = `error writing '${of}'`;
      for (let rest = part; rest.length > 0 && !io.signal.aborted;) {
        const block = syncsEach ? rest.subarray(0, bs - (total % bs)) : rest;
        if (target !== undefined) {
          throwIfDiskFull(shell);
          writeAll(target, block, start + total);
          if (syncsEach && (total + block.length) % bs === 0) await syncFile(shell, target, io.signal);
        } else if (of === undefined) io.stdout.write(block);
        total += block.length;
        rest = rest.subarray(block.length);
      }
      await io.stdout.drained?.();
      if (io.signal.aborted) break;
    }
    const [lastSync] = /\bf(data)?sync\b/.exec(given.get("conv") ?? "") ?? [];
    doing = `${lastSync} failed for '${of}'`;
    if (target !== undefined && lastSync !== undefined) await syncFile(shell, target, io.signal);
  } catch (error) {
    // after a signal, dd still reports its progress
    if (!io.signal.aborted) {
      if ((error as NodeJS.ErrnoException).code === undefined) throw error;
      io.stderr.write(`dd: ${doing}: ${fileError(error)}\n`);
      if (doing.startsWith("failed")) return 1;
    }
    code = 1;
  } finally {
    if (target !== undefined) closeSync(target);
  }
  // write bytes: after a signal, text is treated as an error about the signal and suppressed
  const reported = report(total, bs, (Date.now() - started) / 1000 || 0.001);
  if (!output("status", "none"))
    io.stderr.write(Buffer.from(output("status", "noxfer") ? reported.replace(/.*\n$/, "") : reported));
  return code;
};

/** "1.0 MB", "312 MiB" @param whole values from this one up have no decimal place */
function inUnits(size: number, base: number, whole = 10): string {
  const power = Math.max(1, Math.floor(Math.log(size + 0.5) / Math.log(base)));
  const number = size / base ** power;
  const unit = base === 1000 ? `${"kMGTP"[power - 1]}B` : `${"KMGTP"[power - 1]}iB`;
  return `${number.toFixed(number < whole - 0.05 ? 1 : 0)} ${unit}`;
}

function report(total: number, bs: number, seconds: number): string {
  const records = `${Math.floor(total / bs)}+${total % bs === 0 ? 0 : 1}`;
  const sizes = [...(total < 1000 ? [] : [inUnits(total, 1000)]), ...(total < 1024 ? [] : [inUnits(total, 1024)])];
  const amount = `${total} byte${total === 1 ? "" : "s"}${sizes.length === 0 ? "" : ` (${sizes.join(", ")})`}`;
  const speed =
    total / seconds < 1000 ? `${(total / seconds / 1000).toFixed(1)} kB` : inUnits(total / seconds, 1000, 100);
  return `${records} records in\n${records} records out\n${amount} copied, ${Number(seconds.toPrecision(6))} s, ${speed}/s\n`;
}

/** Reads a byte range of the input. Any excess is pushed back. */
async function* inputOf(name: string, io: ProgramIo, from: number, limit: number): AsyncGenerator<Buffer> {
  let at = isStandardInput(name) ? 0 : from;
  for await (const part of piecesOf(io, name, at)) {
    const end = Math.max(0, from + limit - at);
    yield part.subarray(Math.max(0, from - at), end);
    at += part.length;
    if (at < from + limit) continue;
    if (isStandardInput(name)) io.stdin.unread?.(part.subarray(end));
    return;
  }
}

/** Pads the input with zeros to a whole block. */
async function* padded(input: AsyncIterable<Buffer>, bs: number): AsyncGenerator<Buffer> {
  let size = 0;
  for await (const part of input) {
    size += part.length;
    yield part;
  }
  if (size % bs !== 0) yield Buffer.alloc(bs - (size % bs));
}

export const commands: Commands = { dd: withUsage(`dd [OPERAND=VALUE]...${section("Operands", OPERANDS)}`, "", dd) };
