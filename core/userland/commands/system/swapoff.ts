/** swapoff: disables swap. */
import { usedSwaps, useSwaps } from "../../kernel/settings.ts";
import type { Commands } from "../command.ts";
import { type Tool, tool } from "../shared/tool.ts";

function swapoff(call: Tool): void {
  const { files } = call.shell.host;
  if (!call.has("a")) call.operand(0);
  useSwaps(files, call.has("a") ? [] : usedSwaps(files).filter((name) => !call.words.includes(name)));
}

export const commands: Commands = { swapoff: tool("swapoff", "a,all v,verbose", swapoff) };
