/**
 * sync: only checks that its operands exist. A simulated host failure loses no cached writes, so nothing is flushed.
 */
import type { Commands } from "../command.ts";
import { statOf } from "../shared/file-lookup.ts";
import { quoted } from "../shared/quoted.ts";
import { type Tool, tool } from "../shared/tool.ts";

/** Nothing needs flushing, because the local computer stays up when a lab host fails. */
function sync(call: Tool): void {
  for (const name of call.words)
    if (statOf(call.io, name) === undefined) call.fail(`error opening ${quoted(name)}: No such file or directory`);
}

export const commands: Commands = { sync: tool("sync", "d,data f,file-system", sync) };
