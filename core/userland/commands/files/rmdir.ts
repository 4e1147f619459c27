/** rmdir: removes empty directories. */
import { posix } from "node:path";
import { fileError } from "../../../base/platform/errno-text.ts";
import type { Commands } from "../command.ts";
import { entryPath } from "../../../programs/entry-path.ts";
import { type Tool, tool } from "../shared/tool.ts";
import { quoted } from "../shared/quoted.ts";
import { rmdirSync } from "../../../base/platform/permissions/fs.ts";

function rmdir(call: Tool): void {
  call.operand(0);
  for (const word of call.words) {
    for (let name = word; name !== "." && name !== "/"; name = posix.dirname(name)) {
      try {
        if (call.has("v")) call.io.stdout.write(`rmdir: removing directory, ${quoted(name)}\n`);
        rmdirSync(entryPath(call.io, name));
      } catch (error) {
        const { code } = error as NodeJS.ErrnoException;
        if (code !== "ENOTEMPTY" || !call.has("ignore-fail-on-non-empty"))
          call.fail(
            `failed to remove ${name === word ? "" : "directory "}${quoted(name)}: ${code === "ENOTEMPTY" ? "Directory not empty" : fileError(error)}`,
          );
        break;
      }
      if (!call.has("p")) break;
    }
  }
}

export const commands: Commands = { rmdir: tool("rmdir", "p,parents v,verbose ignore-fail-on-non-empty", rmdir) };
