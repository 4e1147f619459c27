/** yes: one line without end, for programs that ask. */
import type { Commands, ShellCommand } from "./command.ts";

const TIMES = 1024;

const yes: ShellCommand = async (io) => {
  const lines = `${io.argv.filter((word, at) => at > 0 || word !== "--").join(" ") || "y"}\n`.repeat(TIMES);
  while (!io.signal.aborted) {
    io.stdout.write(lines);
    await io.stdout.drained?.();
  }
  return 130;
};

export const commands: Commands = { yes };
