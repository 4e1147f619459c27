/**
 * Compression of recordings. A file is a sequence of gzip members (RFC 1952), the header first and then one per
 * segment, all JSON lines, so `gunzip -c` can read it. As in BGZF, each member stores its length in an extra field
 * ("QL"), so that corruption can be reported with an offset and a segment can be found without reading earlier ones.
 * Pure, except for the platform's compression streams.
 */
import { CommandError } from "../backend.ts";

/** 10 bytes of gzip header, 2 for the extra field's length, 4 for the subfield header, 4 for the member's length. */
const HEAD = 20;
/** CRC-32 and length of the uncompressed data. */
const TAIL = 8;
const MAGIC = [0x1f, 0x8b, 8, 4] as const;
/** Segments are closed well below this size, so a member that claims more is invalid. */
const UNPACKED_MAX = 64 * 1024 * 1024;

/** An invalid recording file. `offset` is in bytes from the start of the file. */
export class RecordingError extends CommandError {
  constructor(
    readonly file: string,
    readonly offset: number,
    readonly expected: string,
    readonly found: string,
  ) {
    super("damaged-recording", `${file}: at offset ${offset}: expected ${expected}, found ${found}`);
    this.name = "RecordingError";
  }
}

export interface PackedMember {
  readonly offset: number;
  readonly end: number;
  readonly deflated: Uint8Array<ArrayBuffer>;
  readonly crc: number;
  readonly size: number;
}

const table = Uint32Array.from({ length: 256 }, (_, n) => {
  let value = n;
  for (let bit = 0; bit < 8; bit++) value = value & 1 ? 0xedb88320 ^ (value >>> 1) : value >>> 1;
  return value;
});

/** CRC-32 as used by gzip. */
function crc32(bytes: Uint8Array): number {
  let value = 0xffffffff;
  // An iterator takes several times as long, and a lab checks its whole history when it opens.
  for (let at = 0; at < bytes.length; at++) value = table[(value ^ bytes[at]!) & 0xff]! ^ (value >>> 8);
  return (value ^ 0xffffffff) >>> 0;
}

/** `crc` and `size` are those of the uncompressed data. */
export function wrapMember(deflated: Uint8Array, crc: number, size: number): Uint8Array<ArrayBuffer> {
  const member = new Uint8Array(HEAD + deflated.length + TAIL);
  const view = new DataView(member.buffer);
  member.set(MAGIC);
  // no timestamp, no file name, operating system unknown
  member[9] = 0xff;
  view.setUint16(10, 8, true);
  member.set([0x51, 0x4c], 12);
  view.setUint16(14, 4, true);
  view.setUint32(16, member.length, true);
  member.set(deflated, HEAD);
  view.setUint32(member.length - 8, crc, true);
  view.setUint32(member.length - 4, size, true);
  return member;
}

function hex(bytes: Uint8Array): string {
  return [...bytes].map((byte) => byte.toString(16).padStart(2, "0")).join(" ");
}

/** Reads the gzip member at this offset. @throws RecordingError if there is no complete member there */
export function readMember(bytes: Uint8Array<ArrayBuffer>, offset: number, file: string): PackedMember {
  const left = bytes.length - offset;
  const head = bytes.subarray(offset, offset + HEAD);
  const right = beginsAsRecording(head);
  if (!right)
    throw new RecordingError(file, offset, "a part of a recording (1f 8b 08 04 ... 51 4c)", hex(head.subarray(0, 14)));
  if (left < HEAD + TAIL)
    throw new RecordingError(file, offset, `at least ${HEAD + TAIL} bytes`, `${left}: the file is truncated`);
  const view = new DataView(bytes.buffer, bytes.byteOffset + offset, left);
  const length = view.getUint32(16, true);
  if (length < HEAD + TAIL)
    throw new RecordingError(file, offset + 16, `a length of at least ${HEAD + TAIL}`, String(length));
  if (length > left) throw new RecordingError(file, offset, `${length} bytes`, `${left}: the file is truncated`);
  const size = view.getUint32(length - 4, true);
  if (size > UNPACKED_MAX)
    throw new RecordingError(file, offset + length - 4, `at most ${UNPACKED_MAX} uncompressed bytes`, String(size));
  return {
    offset,
    end: offset + length,
    deflated: bytes.subarray(offset + HEAD, offset + length - TAIL),
    crc: view.getUint32(length - 8, true),
    size,
  };
}

/** Pipes bytes through a compression stream, with the output limited to `max` bytes. */
async function through(
  bytes: Uint8Array<ArrayBuffer>,
  stream: CompressionStream | DecompressionStream,
  max: number,
): Promise<Uint8Array<ArrayBuffer>> {
  const writer = stream.writable.getWriter();
  const written = writer.write(bytes).then(() => writer.close());
  // errors surface on the reading side
  written.catch(() => undefined);
  const parts: Uint8Array[] = [];
  let size = 0;
  const reader = (stream.readable as ReadableStream<Uint8Array>).getReader();
  for (;;) {
    const { done, value } = await reader.read();
    if (done) break;
    size += value.length;
    if (size > max) {
      await reader.cancel();
      throw new RangeError(`more than ${max} bytes`);
    }
    parts.push(value);
  }
  const whole = new Uint8Array(size);
  let at = 0;
  for (const part of parts) {
    whole.set(part, at);
    at += part.length;
  }
  return whole;
}

/** Decompresses a member. @throws RecordingError if it is corrupt */
export async function unpack(member: PackedMember, file: string): Promise<string> {
  let bytes: Uint8Array<ArrayBuffer>;
  try {
    bytes = await through(member.deflated, new DecompressionStream("deflate-raw"), member.size);
  } catch (error) {
    throw new RecordingError(
      file,
      member.offset + HEAD,
      "compressed data",
      error instanceof Error ? error.message : String(error),
    );
  }
  if (bytes.length !== member.size)
    throw new RecordingError(file, member.end - 4, `${member.size} uncompressed bytes`, String(bytes.length));
  const crc = crc32(bytes);
  if (crc !== member.crc)
    throw new RecordingError(file, member.end - 8, `CRC-32 ${member.crc.toString(16)}`, crc.toString(16));
  try {
    return new TextDecoder("utf-8", { fatal: true }).decode(bytes);
  } catch {
    throw new RecordingError(file, member.offset + HEAD, "UTF-8", "other bytes");
  }
}

export async function pack(text: string): Promise<Uint8Array<ArrayBuffer>> {
  const bytes = new TextEncoder().encode(text);
  return wrapMember(
    await through(bytes, new CompressionStream("deflate-raw"), Number.POSITIVE_INFINITY),
    crc32(bytes),
    bytes.length,
  );
}

/** Whether the given bytes, however few, match the start of a recording. */
export function beginsAsRecording(head: Uint8Array): boolean {
  return (
    MAGIC.every((byte, at) => at >= head.length || head[at] === byte) &&
    (head.length < 14 || (head[12] === 0x51 && head[13] === 0x4c))
  );
}
