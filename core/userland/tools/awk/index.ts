/** POSIX awk, with mawk's messages and the gawk functions that scripts commonly use. */
import { ExpressionError } from "../../../base/expressions/expression-error.ts";
import type { Program, ProgramIo } from "../../../programs/program.ts";
import { readCommandLine } from "./command-line.ts";
import { PatternError } from "./expression-syntax.ts";
import { AwkError, Interrupted } from "./errors.ts";
import { Interpreter } from "./interpreter.ts";
import { AwkSyntaxError } from "./syntax.ts";

const INTERRUPTED = 130;
const USAGE =
  "Usage: awk [-F value] [-v var=value] [--] 'program' [file ...]\n       awk [-F value] [-v var=value] -f program-file [--] [file ...]\n";

export const awk: Program = async (io) => {
  try {
    const line = await readCommandLine(io);
    if (line.program !== undefined) return await untilStopped(io, new Interpreter(io, line.program, line));
    if (line.asked === "version") io.stdout.write("mawk 1.3.4\n");
    else io.stderr.write(USAGE);
    return 0;
  } catch (error) {
    if (error instanceof Interrupted) return INTERRUPTED;
    if (error instanceof RangeError) return refuse(io, "out of memory");
    if (!(
      error instanceof AwkError ||
      error instanceof AwkSyntaxError ||
      error instanceof PatternError ||
      error instanceof ExpressionError
    ))
      throw error;
    return refuse(io, error.message);
  }
};

function refuse({ stderr }: ProgramIo, why: string): number {
  stderr.write(`awk: ${why}\n`);
  return 2;
}

/** A program that is waiting for input is abandoned. */
async function untilStopped({ signal }: ProgramIo, interpreter: Interpreter): Promise<number> {
  let stop = (): void => undefined;
  const stopped = new Promise<number>((resolve) => {
    stop = () => {
      interpreter.close().catch(() => undefined);
      resolve(INTERRUPTED);
    };
  });
  signal.addEventListener("abort", stop, { once: true });
  if (signal.aborted) stop();
  try {
    return await Promise.race([interpreter.run(), stopped]);
  } finally {
    signal.removeEventListener("abort", stop);
  }
}
