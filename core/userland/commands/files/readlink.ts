/** readlink: prints the target of a symbolic link, or a canonical path. */
import type { Commands } from "../command.ts";
import { type Tool, tool } from "../shared/tool.ts";
import { quotedIfNeeded } from "../shared/quoted.ts";
import { lineTerminator, Unresolved, resolved } from "./path-resolution.ts";

async function readlink(call: Tool): Promise<void> {
  call.operand(0);
  const how = call.last("f", "e", "m");
  const texts: string[] = [];
  for (const word of call.words) {
    try {
      if (how === undefined)
        texts.push(await call.shell.fileSystem.readlink(call.shell.fileSystem.resolvePath(call.io.cwd, word)));
      else texts.push(await resolved(call, word, how === "f" ? "last" : how === "e" ? "nothing" : "all"));
    } catch (error) {
      // without -v, a file that is not a symlink causes no message
      if (call.has("v"))
        call.fail(`${quotedIfNeeded(word)}: ${error instanceof Unresolved ? error.message : "Invalid argument"}`);
      call.code = 1;
    }
  }
  const bare = call.has("n") && call.words.length === 1;
  call.io.stdout.write(texts.map((text) => text + (bare ? "" : lineTerminator(call))).join(""));
}

export const commands: Commands = {
  readlink: tool(
    "readlink",
    "f,canonicalize e,canonicalize-existing m,canonicalize-missing n,no-newline q,quiet s,silent v,verbose z,zero",
    readlink,
  ),
};
