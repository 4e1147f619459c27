/** realpath: prints the resolved absolute path. */
import { posix } from "node:path";
import type { Commands } from "../command.ts";
import { ToolError, type Tool, tool } from "../shared/tool.ts";
import { quotedIfNeeded } from "../shared/quoted.ts";
import { lineTerminator, type Missing, Unresolved, resolved } from "./path-resolution.ts";

async function realpath(call: Tool): Promise<void> {
  call.operand(0);
  const missing: Missing = call.has("e") ? "nothing" : call.has("m") ? "all" : "last";
  const follows = !call.has("s");
  const base = call.value("relative-base");
  const given = call.value("relative-to") ?? base;
  const from =
    given === undefined
      ? undefined
      : await resolved(call, given, missing, follows).catch((error: unknown) => refused(given, error));
  const within = base === undefined ? "/" : await resolved(call, base, missing, follows);
  for (const word of call.words) {
    try {
      const path = await resolved(call, word, missing, follows);
      const isNear = from !== undefined && (path === within || path.startsWith(within === "/" ? "/" : `${within}/`));
      call.io.stdout.write(`${isNear ? posix.relative(from, path) || "." : path}${lineTerminator(call)}`);
    } catch (error) {
      if (!(error instanceof Unresolved)) throw error;
      if (call.has("q")) call.code = 1;
      else call.fail(`${quotedIfNeeded(word)}: ${error.message}`);
    }
  }
}

function refused(name: string, error: unknown): never {
  throw error instanceof Unresolved ? new ToolError(`${quotedIfNeeded(name)}: ${error.message}`) : error;
}

export const commands: Commands = {
  realpath: tool(
    "realpath",
    "e,canonicalize-existing m,canonicalize-missing L,logical P,physical q,quiet relative-to: relative-base: s,strip,no-symlinks z,zero",
    realpath,
  ),
};
