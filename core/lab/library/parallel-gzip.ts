/** Compresses on several cores. The result is a series of gzip members, which RFC 1952 defines as one file. */
import { promisify } from "node:util";
import { gzip } from "node:zlib";
import { isAllZeros } from "./sparse-files.ts";

export const BLOCK_BYTES = 1024 * 1024;
/** Leaves one thread of Node's pool for the files. */
const BLOCKS_AT_ONCE = 3;
const LEVEL = 3;

const compress = (block: Buffer): Promise<Buffer> =>
  promisify(gzip)(block, { level: LEVEL, chunkSize: BLOCK_BYTES / 4 });

/** All blocks but the last have `BLOCK_BYTES`. */
async function* blocksOf(source: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  let [block, filled] = [Buffer.allocUnsafe(BLOCK_BYTES), 0];
  for await (const part of source)
    for (let taken = 0; taken < part.length;) {
      const count = part.copy(block, filled, taken);
      [filled, taken] = [filled + count, taken + count];
      if (filled < BLOCK_BYTES) continue;
      yield block;
      [block, filled] = [Buffer.allocUnsafe(BLOCK_BYTES), 0];
    }
  if (filled > 0) yield block.subarray(0, filled);
}

export async function* parallelGzip(source: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  const pending: Promise<Buffer>[] = [];
  let zeros: Promise<Buffer> | undefined;
  for await (const block of blocksOf(source)) {
    const isEmpty = block.length === BLOCK_BYTES && isAllZeros(block);
    pending.push(isEmpty ? (zeros ??= promisify(gzip)(block)) : compress(block));
    if (pending.length >= BLOCKS_AT_ONCE) yield await pending.shift()!;
  }
  for (const member of pending) yield await member;
}
