/**
 * Prints large output, such as a database or WAL dump, in chunks. Between chunks it yields to the lab, and stops on
 * Ctrl-C or a closed pipe.
 */
import type { ProgramIo } from "./program.ts";

const PART_BYTES = 64 * 1024;

/** What came before a failure is printed too. */
export async function printAll(io: ProgramIo, texts: Iterable<Buffer | string>): Promise<void> {
  let part: Buffer[] = [];
  let bytes = 0;
  const flush = (): void => {
    if (bytes > 0) io.stdout.write(Buffer.concat(part));
    part = [];
    bytes = 0;
  };
  try {
    for (const text of texts) {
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
