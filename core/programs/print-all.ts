/**
 * Prints large output, such as a database or WAL dump, in chunks. Between chunks it yields to the lab, and stops on
 * Ctrl-C or a closed pipe.
 */
import { pauseIfDue } from "./long-work.ts";
import type { ProgramIo } from "./program.ts";

const PART_BYTES = 64 * 1024;

/** The pieces of a program's output. Undefined is a step of work that prints nothing. */
export type Output = Iterable<Buffer | string | undefined>;

/** Output before a failure is printed too. */
export async function printAll(io: ProgramIo, texts: Output): Promise<void> {
  let part: Buffer[] = [];
  let bytes = 0;
  const flush = (): void => {
    if (bytes > 0) io.stdout.write(Buffer.concat(part));
    part = [];
    bytes = 0;
  };
  try {
    for (const text of texts) {
      const pause = pauseIfDue(io);
      if (pause !== undefined) await pause;
      if (text === undefined) continue;
      part.push(typeof text === "string" ? Buffer.from(text) : text);
      bytes += part.at(-1)!.length;
      if (bytes < PART_BYTES) continue;
      flush();
      await io.job?.heed();
    }
  } finally {
    flush();
  }
}
