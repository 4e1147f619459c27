/** A saved lab that never finishes unpacking, however fast the computer is: a named pipe that delivers it slowly. */
import { execFileSync } from "node:child_process";
import { createWriteStream } from "node:fs";
import { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { setTimeout } from "node:timers/promises";
import { constants, createGzip } from "node:zlib";
import { writeTar } from "../../userland/tar-archive.ts";

const SIZE = 200 * 1024 ** 2;

async function* trickle(): AsyncGenerator<Buffer> {
  for (;;) yield await setTimeout(20, Buffer.alloc(16 * 1024));
}

/** Makes the pipe at once. @returns resolves when its reader has closed it */
export async function serveEndlessArchive(path: string): Promise<void> {
  execFileSync("mkfifo", [path]);
  const file = { kind: "file", mode: 0o644, target: "", at: 0 } as const;
  const entries = [{ ...file, path: "big", size: SIZE, sha256: "0".repeat(64) }];
  const manifest = Buffer.from(JSON.stringify({ format: "quorum-lab", version: 1, name: "big", entries }));
  const archive = writeTar(async (add) => {
    await add({ ...file, path: "manifest.json", size: manifest.length }, manifest);
    await add({ ...file, path: "lab/big", size: SIZE }, Readable.from(trickle()));
  });
  await pipeline(archive, createGzip({ flush: constants.Z_SYNC_FLUSH }), createWriteStream(path)).catch(
    () => undefined,
  );
}
