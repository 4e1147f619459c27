/** pidof: prints the process IDs of a program. */
import type { Commands } from "../command.ts";
import { type Tool, tool } from "../shared/tool.ts";
import { named } from "./process-matching.ts";

function pidof(call: Tool): number {
  const pids = call.words.flatMap((name) => named(call, name)).map(({ pid }) => pid);
  if (pids.length > 0) call.write(`${pids.slice(0, call.has("s") ? 1 : undefined).join(" ")}\n`);
  return pids.length > 0 ? 0 : 1;
}

export const commands: Commands = { pidof: tool("pidof", "s x", pidof) };
