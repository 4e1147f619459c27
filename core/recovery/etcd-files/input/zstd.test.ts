import { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { expect, onTestFinished, test, vi } from "vitest";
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

test("says how to go on if there is no address space for WebAssembly", async () => {
  const { WebAssembly } = globalThis as unknown as { WebAssembly: { instantiate(): Promise<never> } };
  const spy = vi.spyOn(WebAssembly, "instantiate").mockRejectedValue(new RangeError("Out of memory"));
  onTestFinished(() => spy.mockRestore());
  await expect(buffer(decompressZstd(Readable.from([]), () => {}))).rejects.toMatchObject({
    name: "BackupError",
    message: expect.stringContaining("Run `zstd -d` first.") as string,
  });
});
