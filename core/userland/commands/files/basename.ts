/** basename: strips the directory and an optional suffix from a path. */
import { posix } from "node:path";
import type { Commands } from "../command.ts";
import { type Tool, tool } from "../shared/tool.ts";
import { lineTerminator } from "./path-resolution.ts";

function basename(call: Tool): void {
  call.operand(0);
  const suffix = call.value("s");
  const several = call.has("a") || suffix !== undefined;
  if (!several) call.noMoreThan(2);
  const cut = suffix ?? (several ? "" : (call.words[1] ?? ""));
  for (const word of several ? call.words : call.words.slice(0, 1)) {
    const name = posix.basename(word) || (word === "" ? "" : "/");
    call.io.stdout.write(
      `${cut !== "" && name !== cut && name.endsWith(cut) ? name.slice(0, -cut.length) : name}${lineTerminator(call)}`,
    );
  }
}

export const commands: Commands = { basename: tool("basename", "a,multiple s,suffix: z,zero", basename) };
