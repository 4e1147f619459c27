/** Shared by cksum and sum: computes a checksum over each input as a stream. */
import { fileError } from "../../../base/platform/errno-text.ts";
import type { ShellCommand } from "../command.ts";
import { piecesOf } from "../../tools/text/input.ts";
import { Arguments } from "../../tools/text/getopt.ts";
import { withUsage } from "../shared/help.ts";
import { quotedIfNeeded } from "../shared/quoted.ts";

/** Computes a checksum incrementally and formats the result. */
export interface Counter {
  take(bytes: Uint8Array): void;
  /** @param file "" if no name is printed */
  line(size: number, file: string): string;
}

export function checksumCommand(
  program: string,
  table: string,
  counter: (options: Arguments) => Counter,
): ShellCommand {
  return withUsage(`${program} [OPTION]... [FILE]...`, table, async (io) => {
    const options = new Arguments(io.argv, table);
    const wrong = options.misuse(program);
    if (wrong !== undefined) {
      io.stderr.write(wrong);
      return 1;
    }
    let code = 0;
    for (const file of options.words.length === 0 ? ["-"] : options.words) {
      try {
        const counts = counter(options);
        let size = 0;
        for await (const piece of piecesOf(io, file)) {
          counts.take(piece);
          size += piece.length;
        }
        io.stdout.write(`${counts.line(size, options.words.length === 0 ? "" : file)}\n`);
      } catch (error) {
        io.stderr.write(`${program}: ${quotedIfNeeded(file)}: ${fileError(error)}\n`);
        code = 1;
      }
    }
    return code;
  });
}
