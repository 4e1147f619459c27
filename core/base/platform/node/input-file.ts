/** Reads the files that people give to Quorum Lab, up to a limit. docs/limits.md lists the limits. */
import { closeSync, openSync, readSync } from "node:fs";
import { goError } from "../errno-text.ts";
import { decodeInput, InputError } from "../input-text.ts";

export const MEBIBYTE = 1024 * 1024;
const CHUNK_BYTES = 64 * 1024;

/** A path, or 0 for standard input. */
type Source = string | 0;

const nameOf = (source: Source): string => (source === 0 ? "standard input" : source);

/**
 * Counts what it reads, because a pipe or a device has no size.
 * @param bytesMax a multiple of `MEBIBYTE`
 * @throws InputError; its cause is the system error, if there was one
 */
export function readInputFile(source: Source, bytesMax: number): Buffer {
  const chunks: Buffer[] = [];
  const chunk = Buffer.allocUnsafe(CHUNK_BYTES);
  let fd: number | undefined;
  try {
    fd = source === 0 ? 0 : openSync(source, "r");
    for (let bytes = 0; bytes <= bytesMax; bytes += chunks.at(-1)!.length) {
      const count = readSync(fd, chunk);
      if (count === 0) return Buffer.concat(chunks);
      chunks.push(Buffer.from(chunk.subarray(0, count)));
    }
  } catch (cause) {
    // This is how Windows reports the end of a pipe.
    if ((cause as NodeJS.ErrnoException).code === "EOF") return Buffer.concat(chunks);
    throw new InputError(nameOf(source), `cannot be read: ${goError(cause)}`, { cause });
  } finally {
    if (fd !== undefined && source !== 0) closeSync(fd);
  }
  throw new InputError(nameOf(source), `is larger than ${bytesMax / MEBIBYTE} MiB`);
}

/** @throws InputError */
export function readInputText(source: Source, bytesMax: number): string {
  return decodeInput(readInputFile(source, bytesMax), nameOf(source));
}
