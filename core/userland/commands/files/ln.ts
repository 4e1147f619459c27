/** ln: creates hard and symbolic links. */
import { posix } from "node:path";
import { fileError } from "../../../base/platform/errno-text.ts";
import type { Commands } from "../command.ts";
import { isDirectoryAt, lstatOf, targetFor } from "../shared/file-lookup.ts";
import { entryPath } from "../../../programs/entry-path.ts";
import { confirmed, keepBackup, TARGET_OPTIONS, copyPairsOf, type CopyPair } from "./copy-targets.ts";
import { type Tool, tool } from "../shared/tool.ts";
import { quoted } from "../shared/quoted.ts";
import { linkSync, realpathSync, rmSync, symlinkSync } from "../../../base/platform/permissions/fs.ts";
import { missingFileReason } from "../../../programs/missing-file-reason.ts";

/** The target's path relative to the link's directory. */
function relative(call: Tool, target: string, link: string): string {
  const { files } = call.shell.host;
  const real = (name: string): string => files.shown(realpathSync(call.io.path(name)));
  return posix.relative(real(posix.dirname(link)), files.shown(call.io.path(target))) || ".";
}

async function one(call: Tool, { from, to }: CopyPair): Promise<void> {
  const { io } = call;
  const symbolic = call.has("s");
  const kind = symbolic ? "symbolic link" : "hard link";
  const source = lstatOf(io, from);
  if (!symbolic && source === undefined)
    return call.fail(`failed to access ${quoted(from)}: ${missingFileReason(call.io, from)}`);
  if (!symbolic && source?.isDirectory() === true) return call.fail(`${from}: hard link not allowed for directory`);
  const there = lstatOf(io, to);
  let kept = "";
  if (there !== undefined) {
    if (there.isDirectory()) return call.fail(`${to}: cannot overwrite directory`);
    if (!symbolic && source?.ino === there.ino) return call.fail(`${quoted(from)} and ${quoted(to)} are the same file`);
    if (call.last("f", "i") === "i" && !(await confirmed(io, `ln: replace ${quoted(to)}? `))) return;
    kept = keepBackup(call, to);
    if (kept === "" && (call.has("f") || call.has("i"))) rmSync(entryPath(io, to));
  }
  const target = symbolic && call.has("r") ? relative(call, from, to) : from;
  const arrow = symbolic ? "->" : "=>";
  try {
    if (symbolic) symlinkSync(targetFor(call.shell.host, target), entryPath(io, to));
    else linkSync(call.has("L") ? io.path(from) : entryPath(io, from), entryPath(io, to));
    if (call.has("v")) io.stdout.write(`${quoted(to)} ${arrow} ${quoted(target)}${kept}\n`);
  } catch (error) {
    const why = (error as NodeJS.ErrnoException).code === "EEXIST" ? "File exists" : fileError(error);
    call.fail(`failed to create ${kind} ${quoted(to)}${symbolic ? "" : ` => ${quoted(target)}`}: ${why}`);
  }
}

async function ln(call: Tool): Promise<void> {
  const { words, io } = call;
  const last = words.at(-1);
  // a symlink to a directory is replaced, not followed
  const isReplaced = call.has("n") && words.length === 2 && lstatOf(io, last!)?.isSymbolicLink() === true;
  const ways =
    words.length === 1 && !call.has("t")
      ? [{ from: last!, to: posix.basename(last!) }]
      : isReplaced || (words.length === 2 && !call.has("t") && !isDirectoryAt(io, last!))
        ? [{ from: words[0]!, to: last! }]
        : copyPairsOf(call);
  for (const way of ways) await one(call, way);
}

const OPTIONS = TARGET_OPTIONS.replace("n,no-clobber", "n,no-dereference").replace(" u,update", "");

export const commands: Commands = {
  ln: tool("ln", `s,symbolic r,relative L,logical P,physical d,F,directory ${OPTIONS}`, ln),
};
