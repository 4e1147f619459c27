/** dirname: strips the last component from a path. */
import { posix } from "node:path";
import type { Commands } from "../command.ts";
import { type Tool, tool } from "../shared/tool.ts";
import { lineTerminator } from "./path-resolution.ts";

function dirname(call: Tool): void {
  call.operand(0);
  for (const word of call.words)
    call.io.stdout.write(`${posix.dirname(word).replace(/(?<=.)\/+$/, "")}${lineTerminator(call)}`);
}

export const commands: Commands = { dirname: tool("dirname", "z,zero", dirname) };
