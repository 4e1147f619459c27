/** Connects the standard streams of a child process to those of a program. */
import type { Readable, Writable } from "node:stream";
import type { ProgramOutput } from "./program.ts";

export async function feed(input: Writable, chunks: AsyncIterable<Buffer> | readonly Buffer[]): Promise<void> {
  // the child need not read all of its input
  input.on("error", () => undefined);
  for await (const chunk of chunks) {
    if (!input.writable) return;
    await new Promise((resolve) => input.write(chunk, resolve));
  }
  input.end();
}

export async function pass(from: Readable, to: ProgramOutput, shown: (data: Buffer) => Buffer | string): Promise<void> {
  for await (const chunk of from) {
    to.write(shown(chunk as Buffer));
    await to.drained?.();
  }
}
