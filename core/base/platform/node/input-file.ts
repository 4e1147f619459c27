/** Reads the files that people give to Quorum Lab, up to a limit. docs/reference/limits.md lists the limits. */
import { closeSync, existsSync, openSync, readSync } from "node:fs";
import type { GenericSchema } from "valibot";
import type { Infer } from "../../schema/validate.ts";
import { goError } from "../errno-text.ts";
import { InputError } from "../input-text.ts";
import { type JsonFormat, parseVersionedJson } from "../versioned-json.ts";
import { decodeInput, decodeStored } from "./decode-input.ts";

export const MEBIBYTE = 1024 * 1024;
const JSON_BYTES_MAX = 64 * MEBIBYTE;
const CHUNK_BYTES = 64 * 1024;

const tooLarge = (name: string, bytesMax: number): InputError =>
  new InputError(name, `is larger than ${bytesMax / MEBIBYTE} MiB`);

/**
 * Counts what it reads, because a pipe or a device has no size.
 * @param bytesMax a multiple of `MEBIBYTE`
 * @throws InputError; its cause is the system error, if there was one
 */
export function readInputFile(path: string, bytesMax: number): Buffer {
  const chunks: Buffer[] = [];
  const chunk = Buffer.allocUnsafe(CHUNK_BYTES);
  let fd: number | undefined;
  try {
    fd = openSync(path, "r");
    for (let bytes = 0; bytes <= bytesMax; bytes += chunks.at(-1)!.length) {
      const count = readSync(fd, chunk);
      if (count === 0) return Buffer.concat(chunks);
      chunks.push(Buffer.from(chunk.subarray(0, count)));
    }
  } catch (cause) {
    throw new InputError(path, `cannot be read: ${goError(cause)}`, { cause });
  } finally {
    if (fd !== undefined) closeSync(fd);
  }
  throw tooLarge(path, bytesMax);
}

/** @throws InputError */
export function readInputText(path: string, bytesMax: number): string {
  return decodeInput(readInputFile(path, bytesMax), path);
}

/** @returns undefined if the file does not exist @throws InputError */
export function readVersionedJson<S extends GenericSchema>(path: string, format: JsonFormat<S>): Infer<S> | undefined {
  if (!existsSync(path)) return undefined;
  return parseVersionedJson(decodeStored(readInputFile(path, JSON_BYTES_MAX), path), path, format);
}

/** @throws InputError, or the stream's error */
export async function readStreamText(stream: AsyncIterable<Buffer>, name: string, bytesMax: number): Promise<string> {
  const chunks: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of stream) {
    if ((bytes += chunk.length) > bytesMax) throw tooLarge(name, bytesMax);
    chunks.push(chunk);
  }
  return decodeInput(Buffer.concat(chunks), name);
}
