import { randomBytes } from "node:crypto";
import { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { createGunzip } from "node:zlib";
import { expect, it } from "vitest";
import { BLOCK_BYTES, parallelGzip } from "./parallel-gzip.ts";

it.each([
  ["less than a block", [randomBytes(10)]],
  ["whole blocks", [randomBytes(2 * BLOCK_BYTES)]],
  ["zeros between data", [randomBytes(7), Buffer.alloc(5 * BLOCK_BYTES), randomBytes(BLOCK_BYTES + 1)]],
  ["zeros at the end", [Buffer.alloc(2.5 * BLOCK_BYTES)]],
])("compresses %s into what gunzip restores", async (_, parts) => {
  const restored = await buffer(Readable.from(parallelGzip(Readable.from(parts))).pipe(createGunzip()));
  expect(restored.equals(Buffer.concat(parts))).toBe(true);
});
