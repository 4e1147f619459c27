/** chmod: changes file permissions. */
import { fileError } from "../../../base/platform/errno-text.ts";
import type { Commands } from "../command.ts";
import { maskOf } from "../shared/umask.ts";
import { changedMode, permissionString } from "../shared/modes.ts";
import { lstatOf, statOf } from "../shared/file-lookup.ts";
import { ToolError, type Tool, tool } from "../shared/tool.ts";
import { quoted } from "../shared/quoted.ts";
import { chmodSync, lstatSync, readdirSync } from "../../../base/platform/permissions/fs.ts";
import { missingFileReason } from "../../../programs/missing-file-reason.ts";

const octal = (mode: number): string => mode.toString(8).padStart(4, "0");

function change(call: Tool, name: string, mode: string | number): void {
  const { io } = call;
  const stats = statOf(io, name);
  if (stats === undefined) {
    const isLink = lstatOf(io, name) !== undefined;
    if (!call.has("f"))
      call.fail(
        isLink
          ? `cannot operate on dangling symlink ${quoted(name)}`
          : `cannot access ${quoted(name)}: ${missingFileReason(call.io, name)}`,
      );
    call.code = 1;
    return;
  }
  const before = stats.mode & 0o7777;
  const after = typeof mode === "number" ? mode : changedMode(mode, before, stats.isDirectory(), maskOf(io))!;
  try {
    chmodSync(io.path(name), after);
  } catch (error) {
    call.fail(`changing permissions of ${quoted(name)}: ${fileError(error)}`);
    return;
  }
  if (after !== before && (call.has("v") || call.has("c")))
    io.stdout.write(
      `mode of ${quoted(name)} changed from ${octal(before)} (${permissionString(before)}) to ${octal(after)} (${permissionString(after)})\n`,
    );
  else if (call.has("v"))
    io.stdout.write(`mode of ${quoted(name)} retained as ${octal(before)} (${permissionString(before)})\n`);
  if (!call.has("R") || !stats.isDirectory()) return;
  for (const one of readdirSync(io.path(name)).sort()) {
    const below = `${name.replace(/\/+$/, "")}/${one}`;
    // recursion skips symlinks
    if (!lstatSync(`${io.path(name)}/${one}`).isSymbolicLink()) change(call, below, mode);
  }
}

function chmod(call: Tool): void {
  const model = call.value("reference");
  const mode = model === undefined ? call.words[0] : undefined;
  const files = model === undefined ? call.words.slice(1) : call.words;
  if (model === undefined && mode === undefined) throw new ToolError("missing operand", true);
  if (files.length === 0) throw new ToolError(`missing operand after ‘${mode ?? model!}’`, true);
  if (mode !== undefined && changedMode(mode, 0, false, 0) === undefined)
    throw new ToolError(`invalid mode: ‘${mode}’`, true);
  const known = model === undefined ? undefined : statOf(call.io, model);
  if (model !== undefined && known === undefined)
    throw new ToolError(`failed to get attributes of ${quoted(model)}: ${missingFileReason(call.io, model)}`);
  for (const file of files) change(call, file, mode ?? known!.mode & 0o7777);
}

const command = tool(
  "chmod",
  "c,changes f,silent,quiet v,verbose R,recursive reference: preserve-root no-preserve-root",
  chmod,
);

export const commands: Commands = {
  // -x and -w are modes, not options
  chmod: (io, shell) => {
    const at = io.argv.findIndex((word) => /^-[rwxXstugo]/.test(word));
    return command(
      at < 0 || io.argv.slice(0, at).includes("--")
        ? io
        : {
            ...io,
            argv: [
              ...io.argv.slice(0, at).filter((word) => word.startsWith("-")),
              "--",
              ...io.argv.slice(0, at).filter((word) => !word.startsWith("-")),
              ...io.argv.slice(at),
            ],
          },
      shell,
    );
  },
};
