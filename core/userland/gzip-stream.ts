/** Streams the gzip format with zlib, and reports a corrupt file with gzip's error messages. */
import { pipeline } from "node:stream/promises";
import { createGunzip, createGzip } from "node:zlib";

type Bytes = AsyncIterable<Buffer>;

export class GzipError extends Error {
  override readonly name = "GzipError";
  readonly code = "bad-gzip";
}

export interface Header {
  /** "" if the compressor stored no name */
  readonly name: string;
  /** seconds; 0 if no time was stored */
  readonly at: number;
  readonly length: number;
}

/** zlib's default chunks are small, and each costs a turn of the event loop. */
const CHUNK_BYTES = 256 * 1024;
const PLAIN_HEADER = 10;
/** Header field offsets, and the FNAME flag. */
const [FLAGS, TIME, NAMED] = [3, 4, 8];
/** Checksum and length at a file's end. */
export const TRAILER_BYTES = 8;

const WORDS: Readonly<Record<string, string>> = {
  "unexpected end of file": "unexpected end of file",
  "incorrect data check": "invalid compressed data--crc error",
  "incorrect length check": "invalid compressed data--length error",
};

export function isGzip(start: Buffer): boolean {
  return start[0] === 0x1f && start[1] === 0x8b;
}

/** @param start the first bytes of a gzip file, possibly incomplete */
export function headerOf(start: Buffer): Header {
  if (start.length < PLAIN_HEADER) return { name: "", at: 0, length: start.length };
  const end = (start[FLAGS]! & NAMED) === 0 ? -1 : start.indexOf(0, PLAIN_HEADER);
  return {
    name: start.toString("utf8", PLAIN_HEADER, Math.max(end, PLAIN_HEADER)),
    at: start.readUInt32LE(TIME),
    length: end < 0 ? PLAIN_HEADER : end + 1,
  };
}

/** Returns the first bytes, for format detection, and the complete stream. */
export async function peekStart(source: Bytes): Promise<{ readonly start: Buffer; readonly all: Bytes }> {
  const pieces = source[Symbol.asyncIterator]();
  let start: Buffer = Buffer.alloc(0);
  let ended = false;
  while (!ended && start.length < PLAIN_HEADER) {
    const next = await pieces.next();
    ended = next.done === true;
    if (next.done !== true) start = start.length === 0 ? next.value : Buffer.concat([start, next.value]);
  }
  async function* all(): AsyncGenerator<Buffer> {
    try {
      if (start.length > 0) yield start;
      for (let next = await pieces.next(); next.done !== true; next = await pieces.next()) yield next.value;
    } finally {
      await pieces.return?.();
    }
  }
  return { start, all: all() };
}

/** @param header the file's metadata, which zlib's own header omits */
export async function* gzipStream(
  source: Bytes,
  level: number,
  header?: Omit<Header, "length">,
): AsyncGenerator<Buffer> {
  const packer = createGzip({ level, chunkSize: CHUNK_BYTES });
  const fed = pipeline(source, packer);
  // the error is reported to the stream's reader
  fed.catch(() => undefined);
  let isFirst = true;
  for await (const piece of packer as Bytes) {
    if (isFirst && header !== undefined) {
      piece[FLAGS]! |= NAMED;
      piece.writeUInt32LE(header.at, TIME);
      yield Buffer.concat([
        piece.subarray(0, PLAIN_HEADER),
        Buffer.from(`${header.name}\0`),
        piece.subarray(PLAIN_HEADER),
      ]);
    } else yield piece;
    isFirst = false;
  }
}

/** @throws GzipError */
export async function* gunzipStream(source: Bytes): AsyncGenerator<Buffer> {
  const { start, all } = await peekStart(source);
  if (start.length === 0) throw new GzipError("unexpected end of file");
  if (!isGzip(start)) throw new GzipError("not in gzip format");
  const unpacker = createGunzip({ chunkSize: CHUNK_BYTES });
  const fed = pipeline(all, unpacker);
  fed.catch(() => undefined);
  try {
    yield* unpacker as Bytes;
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    throw code?.startsWith("Z_") === true
      ? new GzipError(WORDS[message] ?? "invalid compressed data--format violated")
      : error;
  }
}
