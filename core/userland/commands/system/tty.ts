/** tty: prints the name of the terminal. */
import type { Commands } from "../command.ts";
import { type Tool, tool } from "../shared/tool.ts";

/** Scripts use it to distinguish an interactive session from cron. */
function tty(call: Tool): number {
  const is = call.io.stdinIsTerminal;
  if (!call.has("s")) call.write(is ? "/dev/pts/0\n" : "not a tty\n");
  return is ? 0 : 1;
}

export const commands: Commands = { tty: tool("tty", "s,silent,quiet", tty, 2) };
