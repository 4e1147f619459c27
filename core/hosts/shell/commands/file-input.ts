/** What a program reads under a name that it was given: a file of its host, piece by piece, or its own input. */
import type { ProgramIo } from "../../../programs/program.ts";
import { createReadStream } from "../../../ground/platform/rights/fs.ts";

const CHUNK_BYTES = 256 * 1024;

export function isInput(name: string): boolean {
  return name === "-" || name === "/dev/stdin";
}

export async function* fileInput(io: ProgramIo, name: string): AsyncGenerator<Buffer> {
  if (name === "/dev/null") return;
  yield* isInput(name) ? io.stdin : (createReadStream(io.path(name), { highWaterMark: CHUNK_BYTES }) as AsyncIterable<Buffer>);
}
