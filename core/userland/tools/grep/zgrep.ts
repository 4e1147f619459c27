/** zgrep: grep for files that may be compressed. */
import { gunzipSync } from "node:zlib";
import type { Program, ProgramIo } from "../../../programs/program.ts";
import { piecesOf } from "../text/input.ts";
import { fileError } from "../../../base/platform/errno-text.ts";
import { grepAs, ReadError } from "./index.ts";

const PACKED = Buffer.from([0x1f, 0x8b]);

async function* unpacked(io: ProgramIo, path: string): AsyncGenerator<Buffer> {
  const parts: Buffer[] = [];
  try {
    for await (const piece of piecesOf(io, path)) parts.push(piece);
  } catch (error) {
    // gzip reads the files, and tries the .gz name last
    throw new ReadError(`gzip: ${path}${/\.gz$/.test(path) ? "" : ".gz"}: ${fileError(error)}`);
  }
  const all = Buffer.concat(parts);
  yield all.subarray(0, PACKED.length).equals(PACKED) ? gunzipSync(all) : all;
}

export const zgrep: Program = grepAs(undefined, unpacked);
