/**
 * Parses a fio job from the command line. The lab supports the kind used to benchmark a disk for etcd: one writer that
 * syncs.
 */
import { posix } from "node:path";
import { ToolError, type Tool } from "../../shared/tool.ts";

export interface Job {
  readonly name: string;
  readonly rw: "write" | "randwrite";
  readonly engine: string;
  readonly directory: string | undefined;
  readonly file: string;
  readonly size: number;
  readonly blockSize: number;
  /** writes between syncs; 0 for never */
  readonly syncEvery: number;
  /** each write returns only when it is on disk */
  readonly writesThrough: boolean;
  readonly syncsAtEnd: boolean;
  readonly limitMs: number;
  /** rewrite the file until the run time is over */
  readonly repeats: boolean;
}

export const OPTIONS =
  "name: rw,readwrite: ioengine: directory: filename: size: bs,blocksize: fdatasync: fsync: sync: end_fsync: runtime,timeout: time_based:: " +
  "unlink:: direct: iodepth: numjobs: group_reporting:: eta: output-format: output:";

const BLOCK_BYTES_MAX = 64 * 1024 ** 2;

function numberOf(call: Tool, option: string, usual: number, units: Readonly<Record<string, number>> = {}): number {
  const text = call.value(option);
  if (text === undefined) return usual;
  const [, digits, unit = ""] = /^(\d+)([a-z]?)(?:i?b)?$/i.exec(text) ?? [];
  const one = unit === "" || unit.toLowerCase() === "b" ? 1 : units[unit.toLowerCase()];
  if (digits === undefined || one === undefined) throw new ToolError(`failed parsing ${option}=${text}`);
  return Number(digits) * one;
}

const BYTES = { k: 1024, m: 1024 ** 2, g: 1024 ** 3 };
const SECONDS = { s: 1, m: 60, h: 3600 };

export const isOn = (call: Tool, option: string): boolean => call.has(option) && call.value(option) !== "0";

/** @throws Refusal */
export function jobOf(call: Tool): Job {
  const [name, ...others] = call.values("name");
  const rw = call.value("rw") ?? "read";
  if (
    name === undefined ||
    others.length > 0 ||
    call.words.length > 0 ||
    numberOf(call, "numjobs", 1) > 1 ||
    numberOf(call, "iodepth", 1) > 1
  )
    throw new ToolError(
      "the lab supports only one job with one write at a time (as etcd writes its WAL), defined by options starting with --name",
    );
  if (rw !== "write" && rw !== "randwrite")
    throw new ToolError(`the lab supports only --rw=write and randwrite, not ${rw}`);
  const [directory, file] = [call.value("directory"), call.value("filename") ?? `${name}.0.0`];
  const [size, blockSize] = [numberOf(call, "size", 0, BYTES), numberOf(call, "bs", 4096, BYTES)];
  if (size === 0) throw new ToolError(`${name}: you need to specify size=`);
  if (blockSize === 0 || blockSize > Math.min(size, BLOCK_BYTES_MAX))
    throw new ToolError(`${name}: blocksize must be greater than 0 and must not exceed size or 64m`);
  const limitMs = numberOf(call, "runtime", 0, SECONDS) * 1000;
  return {
    name,
    rw,
    engine: call.value("ioengine") ?? "psync",
    directory,
    file: directory === undefined || file.startsWith("/") ? file : posix.join(directory, file),
    size,
    blockSize,
    syncEvery: numberOf(call, "fdatasync", 0) || numberOf(call, "fsync", 0),
    writesThrough: isOn(call, "sync"),
    syncsAtEnd: isOn(call, "end_fsync"),
    limitMs: limitMs || Infinity,
    repeats: limitMs > 0 && isOn(call, "time_based"),
  };
}
