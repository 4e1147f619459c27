/** Writes files without their zeros. Most of a lab's bytes are the unused parts of its WAL files. */
import { closeSync, fchmodSync, fstatSync, ftruncateSync, openSync, readSync, writeSync } from "node:fs";

const CHUNK_BYTES = 256 * 1024;
const ZEROS = Buffer.alloc(CHUNK_BYTES);
const chunk = Buffer.allocUnsafeSlow(CHUNK_BYTES);

export function isAllZeros(bytes: Buffer): boolean {
  for (let at = 0; at < bytes.length; at += CHUNK_BYTES) {
    const part = bytes.subarray(at, at + CHUNK_BYTES);
    if (!part.equals(ZEROS.subarray(0, part.length))) return false;
  }
  return true;
}

/** Leaves a hole for zeros, so the file must be new, and must be truncated to its size at the end. */
export function writeSparse(fd: number, bytes: Buffer, position: number): void {
  if (isAllZeros(bytes)) return;
  for (let done = 0; done < bytes.length;) done += writeSync(fd, bytes, done, bytes.length - done, position + done);
}

export function copySparse(from: string, to: string): void {
  const input = openSync(from, "r");
  let output: number | undefined;
  try {
    output = openSync(to, "w");
    fchmodSync(output, fstatSync(input).mode);
    let size = 0;
    for (let count; (count = readSync(input, chunk, 0, CHUNK_BYTES, size)) > 0; size += count)
      writeSparse(output, chunk.subarray(0, count), size);
    ftruncateSync(output, size);
  } finally {
    closeSync(input);
    if (output !== undefined) closeSync(output);
  }
}
