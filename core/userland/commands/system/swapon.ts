/** swapon: enables or lists swap. */
import { listedSwaps, SWAP_BYTES, usedSwaps, useSwaps } from "../../kernel/settings.ts";
import type { Commands } from "../command.ts";
import { type Tool, tool } from "../shared/tool.ts";

function swapon(call: Tool): void {
  const { files } = call.shell.host;
  const used = usedSwaps(files);
  if (call.has("a") || call.words.length > 0)
    return useSwaps(files, new Set([...used, ...(call.has("a") ? listedSwaps(files) : call.words)]));
  if (used.length > 0 && !call.has("noheadings")) call.write("NAME      TYPE SIZE USED PRIO\n");
  for (const name of used)
    call.io.stdout.write(`${name} file ${call.has("bytes") ? `${SWAP_BYTES} 0` : "  2G   0B"}   -2\n`);
}

export const commands: Commands = {
  swapon: tool(
    "swapon",
    "a,all s,summary show:: noheadings raw bytes e,ifexists d,discard:: f,fixpgsz o,options: p,priority: v,verbose version,V",
    swapon,
  ),
};
