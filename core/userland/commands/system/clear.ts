/** clear: clears the terminal. */
import type { Commands } from "../command.ts";
import { tool } from "../shared/tool.ts";

export const commands: Commands = {
  clear: tool("clear", "x T: version,V", (call) => call.write(`\x1b[H\x1b[2J${call.has("x") ? "" : "\x1b[3J"}`)),
};
