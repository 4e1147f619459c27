/** yes: prints one line repeatedly. */
import type { Commands } from "../command.ts";
import { type Tool, tool } from "../shared/tool.ts";

const TIMES = 1024;

async function yes({ io, words }: Tool): Promise<number> {
  const lines = `${words.length === 0 ? "y" : words.join(" ")}\n`.repeat(TIMES);
  while (!io.signal.aborted) {
    io.stdout.write(lines);
    await io.stdout.drained?.();
  }
  return 130;
}

export const commands: Commands = { yes: tool("yes", "", yes) };
