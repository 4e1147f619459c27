/** lsmod: lists the loaded kernel modules. */
import { MODULES } from "../../kernel/proc-files.ts";
import type { Commands } from "../command.ts";
import { type Tool, tool } from "../shared/tool.ts";

function lsmod(call: Tool): void {
  for (const [name, size, users = 0] of [["Module", "Size", "Used by"], ...Object.entries(MODULES)])
    call.write(`${name.padEnd(19)} ${String(size).padStart(8)}  ${users}\n`);
}

export const commands: Commands = { lsmod: tool("lsmod", "", lsmod) };
