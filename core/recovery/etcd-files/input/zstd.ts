/**
 * Decompresses zstd with the reference library, which zstddec provides as WebAssembly. The library is called directly:
 * the package's own loop takes no asynchronous input, and ignores errors, so it never ends on corrupt data.
 */
import { BackupError } from "../backup-error.ts";
import type { Chunks, ReportProblem } from "./chunks.ts";

/** Node's type declarations leave WebAssembly out. */
declare const WebAssembly: { instantiate(module: object, imports: object): Promise<{ readonly exports: Library }> };

interface Library {
  readonly memory: { readonly buffer: ArrayBuffer };
  malloc(bytes: number): number;
  ZSTD_createDCtx(): number;
  /** @returns the number of input bytes that it wants next; 0 at the end of a frame; a negated ZSTD_ErrorCode */
  ZSTD_decompressStream(context: number, output: number, input: number): number;
}

/** Larger than a block, so that each call returns all that it has decoded. */
const BUFFER_BYTES = 256 * 1024;
/** ZSTD_inBuffer and ZSTD_outBuffer: a pointer, a size and a position. */
const STRUCT_BYTES = 12;
const ERRORS = { windowTooLarge: -16, checksumWrong: -22 } as const;

/**
 * Replacing `_init` is the only way to the compiled module: the package ships no .wasm file, only a string in a
 * variable that it does not export. `node:zlib` cannot take over: in Node 26.1, it silently drops further frames.
 * The package calls `_init` once per process, and every `init()` resolves to its result.
 */
async function compile(): Promise<object> {
  const { ZSTDDecoder } = await import("zstddec/stream");
  const decoder = new ZSTDDecoder();
  decoder._init = ({ module }: { module: object }) => module;
  // If it can, the package fetches its module from a data: URL. That loads Node's HTTP parser, which is WebAssembly
  // too, and ends the process if it gets no address space. `init` decides before it returns.
  const { fetch } = globalThis;
  Object.assign(globalThis, { fetch: undefined });
  try {
    return decoder.init() as Promise<unknown> as Promise<object>;
  } finally {
    globalThis.fetch = fetch;
  }
}

/** An instance per stream: its memory never shrinks, and is released with it. */
async function instantiate(): Promise<Library> {
  try {
    const imports = { env: { emscripten_notify_memory_growth: () => {} } };
    return (await WebAssembly.instantiate(await compile(), imports)).exports;
  } catch (cause) {
    if (!(cause instanceof RangeError)) throw cause;
    throw new BackupError(
      "unsupported",
      "reading zstd needs more virtual memory than this process may use (`ulimit -v`). Run `zstd -d` first.",
      { cause },
    );
  }
}

/** Reads all frames. @throws BackupError without enough memory, or if a frame needs more than the zstd program allows */
export async function* decompressZstd(source: Chunks, report: ReportProblem): Chunks {
  const library = await instantiate();
  const context = library.ZSTD_createDCtx();
  const input = library.malloc(STRUCT_BYTES + BUFFER_BYTES);
  const output = library.malloc(STRUCT_BYTES + BUFFER_BYTES);
  // Growth replaces the memory's buffer, so no view is kept across a call.
  const struct = (at: number): Uint32Array => new Uint32Array(library.memory.buffer, at, 3);
  const data = (at: number, bytes: number): Uint8Array =>
    new Uint8Array(library.memory.buffer, at + STRUCT_BYTES, bytes);
  let wanted = 0;
  for await (const chunk of source) {
    for (let at = 0; at < chunk.length;) {
      // One block at a time, because a call that fails returns no output.
      const piece = chunk.subarray(at, at + Math.min(Math.max(wanted, 1), BUFFER_BYTES));
      data(input, piece.length).set(piece);
      struct(input).set([input + STRUCT_BYTES, piece.length, 0]);
      struct(output).set([output + STRUCT_BYTES, BUFFER_BYTES, 0]);
      wanted = library.ZSTD_decompressStream(context, output, input);
      if (wanted === ERRORS.windowTooLarge)
        throw new BackupError(
          "unsupported",
          "this zstd data needs a window above 128 MiB. Run `zstd -d --long=31` first.",
        );
      if (wanted < 0)
        return report(
          `the zstd data ${wanted === ERRORS.checksumWrong ? "does not match its checksum" : "is corrupt"}`,
        );
      at += struct(input)[2]!;
      if (struct(output)[2]! > 0) yield Buffer.from(data(output, struct(output)[2]!));
    }
  }
  if (wanted > 0) report("the zstd data is truncated");
}
