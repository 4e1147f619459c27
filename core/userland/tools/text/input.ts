/** Streams the bytes of a file or of standard input. */
import { constants } from "node:buffer";
import type { ProgramIo } from "../../../programs/program.ts";
import { closeSync, fstatSync, openSync, readSync } from "../../../base/platform/permissions/fs.ts";
import { infiniteDevice } from "./devices.ts";

const PIECE_BYTES = 96 * 1024;

export function isStandardInput(name: string): boolean {
  return name === "-" || name === "/dev/stdin" || name === "/dev/fd/0";
}

/**
 * A signal is not EOF: callers must not sort, sum or write back partial input.
 * @param from the number of bytes to skip
 * @throws file system errors, and those of `job.heed`
 */
export async function* piecesOf(io: ProgramIo, name: string, from = 0): AsyncGenerator<Buffer> {
  if (name === "/dev/null") return;
  for await (const piece of isStandardInput(name)
    ? io.stdin
    : (piecesOfDevice(name) ?? piecesOfFile(io.path(name), from))) {
    yield piece;
    await io.job?.heed();
  }
  await io.job?.heed();
}

function piecesOfDevice(name: string): Iterable<Buffer> | undefined {
  const make = infiniteDevice(name);
  return make && { [Symbol.iterator]: () => ({ next: () => ({ value: make(PIECE_BYTES) }) }) };
}

function* piecesOfFile(path: string, from: number): Generator<Buffer> {
  const file = openSync(path, "r");
  try {
    // read only up to the current size, because the file may also be the output
    const end = fstatSync(file).size || Number.POSITIVE_INFINITY;
    for (let at = from; at < end;) {
      const piece = Buffer.allocUnsafe(Math.min(PIECE_BYTES, end - at));
      const size = readSync(file, piece, 0, piece.length, at);
      if (size === 0) return;
      at += size;
      yield piece.subarray(0, size);
    }
  } finally {
    closeSync(file);
  }
}

/** @param size the length of the intended string @throws ENOMEM if it exceeds the maximum string length */
export function mustFit(size: number): void {
  if (size > constants.MAX_STRING_LENGTH) throw Object.assign(new Error("memory exhausted"), { code: "ENOMEM" });
}

/** Concatenates all chunks. @throws as {@link mustFit} */
export async function wholeOf(pieces: AsyncIterable<Buffer>): Promise<Buffer> {
  const parts: Buffer[] = [];
  let size = 0;
  for await (const piece of pieces) {
    mustFit((size += piece.length));
    parts.push(piece);
  }
  return parts.length === 1 ? parts[0]! : Buffer.concat(parts);
}

/**
 * Chunks that end at a line boundary, except the last.
 * @param end the line terminator
 * @param unread receives the partial line that remains if the consumer stops early
 */
export async function* linesOf(
  pieces: AsyncIterable<Buffer>,
  end: number,
  unread?: (rest: Buffer) => void,
): AsyncGenerator<Buffer> {
  let rest: Buffer[] = [];
  let begun = 0;
  let isRead = false;
  try {
    for await (const piece of pieces) {
      const last = piece.lastIndexOf(end) + 1;
      if (last === 0) {
        mustFit((begun += piece.length));
        rest.push(piece);
        continue;
      }
      begun = 0;
      const whole = rest.length === 0 ? piece.subarray(0, last) : Buffer.concat([...rest, piece.subarray(0, last)]);
      rest = last < piece.length ? [piece.subarray(last)] : [];
      yield whole;
    }
    isRead = true;
    if (rest.length > 0) yield Buffer.concat(rest);
  } finally {
    if (!isRead && rest.length > 0) unread?.(Buffer.concat(rest));
  }
}
