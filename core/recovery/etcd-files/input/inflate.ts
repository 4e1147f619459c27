/** Decompresses gzip, zlib and the deflate data of zip. */
import { createGunzip, createInflate, createInflateRaw } from "node:zlib";
import type { Chunks, ReportProblem } from "./chunks.ts";

/** Deflate expands up to a thousand times, and the output of one write is held in memory. */
const WRITE_BYTES = 32 * 1024;
/** The checksum, and a stray line ending after it. */
const TRAILER_BYTES = 16;
const INFLATERS = { gzip: createGunzip, zlib: createInflate, zip: createInflateRaw } as const;

/** Not a pipeline, because a stream that fails discards the output that it has buffered. */
export async function* inflate(format: keyof typeof INFLATERS, source: Chunks, report: ReportProblem): Chunks {
  const inflater = INFLATERS[format]({ chunkSize: 256 * 1024 });
  const output: Buffer[] = [];
  let failure: NodeJS.ErrnoException | undefined;
  let resume = (): void => {};
  inflater.on("data", (chunk: Buffer) => output.push(chunk));
  inflater.on("error", (error) => (failure = error));
  inflater.on("close", () => resume());
  const waitFor = (step: () => void): Promise<void> =>
    new Promise((resolve) => {
      resume = resolve;
      if (inflater.closed) resolve();
      else step();
    });
  try {
    for await (const piece of pieces(source)) {
      await waitFor(() => inflater.write(piece, (error) => error ?? resume()));
      yield* output.splice(0);
      if (inflater.destroyed || inflater.readableEnded) break;
    }
    await waitFor(() => inflater.end());
    yield* output.splice(0);
  } finally {
    inflater.destroy();
  }
  if (failure?.code === "Z_BUF_ERROR") report(`the ${format} data is truncated`);
  else if (failure?.message === "incorrect data check") report(`the ${format} data does not match its checksum`);
  else if (failure !== undefined) report(`the ${format} data is corrupt (${failure.message})`);
}

/** The last bytes come one by one, because zlib withholds the output of a write in which it finds an error. */
async function* pieces(source: Chunks): Chunks {
  let rest: Buffer = Buffer.alloc(0);
  for await (const chunk of source) {
    const bytes = Buffer.concat([rest, chunk]);
    const end = Math.max(0, bytes.length - TRAILER_BYTES);
    for (let at = 0; at < end; at += WRITE_BYTES) yield bytes.subarray(at, Math.min(end, at + WRITE_BYTES));
    rest = bytes.subarray(end);
  }
  for (const byte of rest) yield Buffer.of(byte);
}
