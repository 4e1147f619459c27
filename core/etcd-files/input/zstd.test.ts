import { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { expect, test } from "vitest";
import { zstd } from "../../backup/testing/containers.ts";
import { decompressZstd } from "./zstd.ts";

test("a second copy of this module decompresses too, although the library initializes only once", async () => {
  const path = "./zstd.ts?copy";
  const copy = (await import(path)) as { decompressZstd: typeof decompressZstd };
  expect(copy.decompressZstd).not.toBe(decompressZstd);
  for (const decompress of [decompressZstd, copy.decompressZstd]) {
    const chunks = decompress(Readable.from([zstd(Buffer.from("data"))]), (problem) => expect.fail(problem));
    expect((await buffer(chunks)).toString()).toBe("data");
  }
});
