/**
 * mv: moves files and directories. Users move static pod manifests and data directories with it, so it rejects the same
 * cases as GNU mv.
 */
import { sep } from "node:path";
import { fileError } from "../../../base/platform/errno-text.ts";
import type { Commands } from "../command.ts";
import { lstatOf } from "../shared/file-lookup.ts";
import { entryPath } from "../../../programs/entry-path.ts";
import { keepBackup, mayReplace, TARGET_OPTIONS, copyPairsOf, type CopyPair } from "./copy-targets.ts";
import { type Tool, tool } from "../shared/tool.ts";
import { quoted } from "../shared/quoted.ts";
import { cpSync, renameSync, rmSync } from "../../../base/platform/permissions/fs.ts";
import { missingFileReason } from "../../../programs/missing-file-reason.ts";

/** A container's mounted directory may be on another file system. */
function move(from: string, to: string): void {
  try {
    renameSync(from, to);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "EXDEV") throw error;
    cpSync(from, to, { recursive: true, preserveTimestamps: true, verbatimSymlinks: true });
    rmSync(from, { recursive: true });
  }
}

async function one(call: Tool, { from, to }: CopyPair): Promise<void> {
  const { io } = call;
  const [source, there] = [lstatOf(io, from), lstatOf(io, to)];
  if (source === undefined) return call.fail(`cannot stat ${quoted(from)}: ${missingFileReason(call.io, from)}`);
  const [own, target] = [entryPath(io, from), entryPath(io, to)];
  if (
    own === target ||
    (there !== undefined && !source.isDirectory() && source.ino === there.ino && source.dev === there.dev)
  ) {
    return call.fail(
      source.isDirectory()
        ? `cannot move ${quoted(from)} to a subdirectory of itself, ${quoted(to)}`
        : `${quoted(from)} and ${quoted(to)} are the same file`,
    );
  }
  if (source.isDirectory() && target.startsWith(own + sep))
    return call.fail(`cannot move ${quoted(from)} to a subdirectory of itself, ${quoted(to)}`);
  if (!source.isDirectory() && to.endsWith("/") && there === undefined)
    return call.fail(`cannot move ${quoted(from)} to ${quoted(to)}: Not a directory`);
  if (there?.isDirectory() === true && !source.isDirectory())
    return call.fail(`cannot overwrite directory ${quoted(to)} with non-directory`);
  if (there !== undefined && !there.isDirectory() && source.isDirectory())
    return call.fail(`cannot overwrite non-directory ${quoted(to)} with directory ${quoted(from)}`);
  if (there !== undefined && !(await mayReplace(call, source, to, there))) return;
  try {
    const kept = there === undefined ? "" : keepBackup(call, to);
    move(own, target);
    if (call.has("v")) io.stdout.write(`renamed ${quoted(from)} -> ${quoted(to)}${kept}\n`);
  } catch (error) {
    const why = (error as NodeJS.ErrnoException).code === "ENOTEMPTY" ? "Directory not empty" : fileError(error);
    call.fail(`cannot move ${quoted(from)} to ${quoted(to)}: ${why}`);
  }
}

async function mv(call: Tool): Promise<void> {
  for (const way of copyPairsOf(call)) await one(call, way);
}

export const commands: Commands = { mv: tool("mv", `strip-trailing-slashes Z,context ${TARGET_OPTIONS}`, mv) };
