/**
 * What `diagnose --collect` saved on the real hosts, as NAME.broken and NAME.repaired for each incident. They are in one
 * file, because they differ little. store-observations.ts adds to that file.
 */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { constants, zstdCompressSync, zstdDecompressSync } from "node:zlib";

const FILE = fileURLToPath(new URL("real-observations.json.zst", import.meta.url));

export const realObservations = (): Record<string, string> =>
  existsSync(FILE) ? (JSON.parse(zstdDecompressSync(readFileSync(FILE)).toString()) as Record<string, string>) : {};

export function storeObservations(all: Readonly<Record<string, string>>): void {
  const params = { [constants.ZSTD_c_compressionLevel]: 19, [constants.ZSTD_c_windowLog]: 25 };
  writeFileSync(FILE, zstdCompressSync(JSON.stringify(all), { params }));
}
