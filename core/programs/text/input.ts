/** The bytes of a file or of the standard input, as they come. */
import { setImmediate } from "node:timers/promises";
import type { ProgramIo } from "../program.ts";
import { closeSync, fstatSync, openSync, readSync } from "../../ground/platform/rights/fs.ts";

const PIECE_BYTES = 96 * 1024;
/** So many pieces are read before others get their turn. */
const PIECES_AT_ONCE = 16;

export function isStandardInput(name: string): boolean {
  return name === "-" || name === "/dev/stdin" || name === "/dev/fd/0";
}

/** @throws the file system's error */
export async function* piecesOf(io: ProgramIo, name: string): AsyncGenerator<Buffer> {
  if (isStandardInput(name)) yield* io.stdin;
  else if (name !== "/dev/null") yield* piecesOfFile(io.path(name));
}

async function* piecesOfFile(path: string): AsyncGenerator<Buffer> {
  const file = openSync(path, "r");
  try {
    // no further than it is long now: it may be where the output goes
    let left = fstatSync(file).size || Number.POSITIVE_INFINITY;
    for (let count = 1; left > 0; count++) {
      const piece = Buffer.allocUnsafe(Math.min(PIECE_BYTES, left));
      const size = readSync(file, piece, 0, piece.length, null);
      if (size === 0) return;
      left -= size;
      yield piece.subarray(0, size);
      if (count % PIECES_AT_ONCE === 0) await setImmediate();
    }
  } finally {
    closeSync(file);
  }
}

/**
 * Pieces that end where a line ends, but for the last one.
 * @param end the byte behind each line
 * @param unread takes the begun line that is left when nobody reads on
 */
export async function* linesOf(pieces: AsyncIterable<Buffer>, end: number, unread?: (rest: Buffer) => void): AsyncGenerator<Buffer> {
  let rest: Buffer[] = [];
  let isRead = false;
  try {
    for await (const piece of pieces) {
      const last = piece.lastIndexOf(end) + 1;
      if (last === 0) {
        rest.push(piece);
        continue;
      }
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
