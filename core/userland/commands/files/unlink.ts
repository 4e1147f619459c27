/** unlink: removes one file. */
import { fileError } from "../../../base/platform/errno-text.ts";
import type { Commands } from "../command.ts";
import { entryPath } from "../../../programs/entry-path.ts";
import { type Tool, tool } from "../shared/tool.ts";
import { quoted } from "../shared/quoted.ts";
import { unlinkSync } from "../../../base/platform/permissions/fs.ts";

function unlink(call: Tool): void {
  const name = call.operand(0);
  call.noMoreThan(1);
  try {
    unlinkSync(entryPath(call.io, name));
  } catch (error) {
    call.fail(`cannot unlink ${quoted(name)}: ${fileError(error)}`);
  }
}

export const commands: Commands = { unlink: tool("unlink", "", unlink) };
