/** rm: removes files and directories. */
import { fileError } from "../../../base/platform/errno-text.ts";
import type { Commands } from "../command.ts";
import { lstatOf } from "../shared/file-lookup.ts";
import { entryPath } from "../../../programs/entry-path.ts";
import { confirmed } from "./copy-targets.ts";
import { ToolError, type Tool, tool } from "../shared/tool.ts";
import { quoted } from "../shared/quoted.ts";
import { readdirSync, rmdirSync, type Stats, unlinkSync } from "../../../base/platform/permissions/fs.ts";
import { missingFileReason } from "../../../programs/missing-file-reason.ts";

const kindOf = (stats: Stats): string =>
  stats.isDirectory()
    ? "directory"
    : stats.isSymbolicLink()
      ? "symbolic link"
      : stats.size === 0
        ? "regular empty file"
        : "regular file";

async function remove(call: Tool, name: string): Promise<void> {
  const { io } = call;
  const stats = lstatOf(io, name);
  const asks =
    call.last("f", "i", "I") === "i" ||
    (call.last("f", "interactive") === "interactive" && /^(always|yes)?$/.test(call.value("interactive") ?? ""));
  if (stats === undefined) {
    if (!call.has("f")) call.fail(`cannot remove ${quoted(name)}: ${missingFileReason(call.io, name)}`);
    return;
  }
  const path = entryPath(io, name);
  const reported = (what: string): void => void (call.has("v") && io.stdout.write(`removed ${what}${quoted(name)}\n`));
  try {
    if (!stats.isDirectory()) {
      if (asks && !(await confirmed(io, `rm: remove ${kindOf(stats)} ${quoted(name)}? `))) return;
      unlinkSync(path);
      return reported("");
    }
    if (!call.has("r") && !call.has("d")) return call.fail(`cannot remove ${quoted(name)}: Is a directory`);
    const names = readdirSync(path).sort();
    if (names.length > 0 && call.has("r")) {
      if (asks && !(await confirmed(io, `rm: descend into directory ${quoted(name)}? `))) return;
      for (const one of names) {
        if (io.signal.aborted) return;
        await remove(call, `${name.replace(/\/+$/, "")}/${one}`);
      }
      // a directory stays if the user kept any file in it
      if (readdirSync(path).length > 0 && asks) return;
    }
    if (asks && !(await confirmed(io, `rm: remove directory ${quoted(name)}? `))) return;
    rmdirSync(path);
    reported("directory ");
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    call.fail(
      `cannot remove ${quoted(name)}: ${code === "ENOTEMPTY" ? "Directory not empty" : code === "EBUSY" ? "Device or resource busy" : fileError(error)}`,
    );
  }
}

async function rm(call: Tool): Promise<void> {
  if (call.words.length === 0 && !call.has("f")) throw new ToolError("missing operand", true);
  const most = call.last("f", "i", "I") === "I" && (call.words.length > 3 || call.has("r"));
  const count = `${call.words.length} argument${call.words.length === 1 ? "" : "s"}`;
  if (most && !(await confirmed(call.io, `rm: remove ${count}${call.has("r") ? " recursively" : ""}? `))) return;
  for (const word of call.words) {
    if (/(?:^|\/)\.\.?\/*$/.test(word)) call.fail(`refusing to remove '.' or '..' directory: skipping ${quoted(word)}`);
    else if (call.has("r") && /^\/+$/.test(word) && !call.has("no-preserve-root")) {
      call.fail("it is dangerous to operate recursively on '/'");
      call.fail("use --no-preserve-root to override this failsafe");
    } else await remove(call, word);
  }
}

export const commands: Commands = {
  rm: tool(
    "rm",
    "d,dir f,force i I interactive:: r,R,recursive v,verbose one-file-system no-preserve-root preserve-root::",
    rm,
  ),
};
