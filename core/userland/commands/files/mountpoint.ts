/** mountpoint: checks whether a directory is a mount point. */
import type { Commands } from "../command.ts";
import { statOf } from "../shared/file-lookup.ts";
import { type Tool, tool } from "../shared/tool.ts";
import { missingFileReason } from "../../../programs/missing-file-reason.ts";

const NO_MOUNTPOINT = 32;

function mountpoint(call: Tool): number {
  const { io, shell } = call;
  const name = call.operand(0);
  if (statOf(io, name) === undefined) {
    if (!call.has("q")) call.fail(`${name}: ${missingFileReason(io, name)}`);
    return 1;
  }
  const is = shell.fileSystem.resolvePath(io.cwd, name) === "/";
  if (!call.has("q")) io.stdout.write(`${name} is ${is ? "" : "not "}a mountpoint\n`);
  return is ? 0 : NO_MOUNTPOINT;
}

export const commands: Commands = { mountpoint: tool("mountpoint", "q,quiet", mountpoint) };
