/** Compresses on zlib's thread pool, favoring speed over size, because recording is always on. */
import { promisify } from "node:util";
import { crc32, deflateRaw } from "node:zlib";
import { wrapMember } from "../../contract/recording/pack.ts";

const deflateAsync = promisify<Uint8Array, { level: number }, Buffer>(deflateRaw);
const LEVEL = 1;

/** @returns a gzip member of a recording */
export async function packQuickly(text: string): Promise<Buffer<ArrayBuffer>> {
  const bytes = new TextEncoder().encode(text);
  const member = wrapMember(await deflateAsync(bytes, { level: LEVEL }), crc32(bytes), bytes.length);
  // Frees the megabytes now. Otherwise they accumulate until a full garbage collection, and malloc keeps that peak.
  bytes.buffer.transfer(0);
  return Buffer.from(member.buffer);
}
