/** install: copies files and sets their mode, as in `install -m 755 etcd etcdctl /usr/local/bin/`. */
import { posix } from "node:path";
import { fileError } from "../../../base/platform/errno-text.ts";
import type { Commands } from "../command.ts";
import { makeDirectory } from "../shared/umask.ts";
import { changedMode } from "../shared/modes.ts";
import { isDirectoryAt, lstatOf, statOf } from "../shared/file-lookup.ts";
import { entryPath } from "../../../programs/entry-path.ts";
import { keepBackup, copyPairsOf, type CopyPair } from "./copy-targets.ts";
import { ToolError, type Tool, tool } from "../shared/tool.ts";
import { quoted } from "../shared/quoted.ts";
import {
  chmodSync,
  chownSync,
  copyFileSync,
  mkdirSync,
  rmSync,
  utimesSync,
  writeFileSync,
} from "../../../base/platform/permissions/fs.ts";
import { type Ids, idsOf } from "./chown.ts";
import { missingFileReason } from "../../../programs/missing-file-reason.ts";

const USUAL_MODE = "755";

/** Creates a directory and its parents. Only the last component gets the mode. */
function directory(call: Tool, name: string, mode: number, { uid, gid }: Ids): void {
  const missing = [name];
  while (!isDirectoryAt(call.io, posix.dirname(missing[0]!))) missing.unshift(posix.dirname(missing[0]!));
  for (const one of missing) {
    if (isDirectoryAt(call.io, one)) continue;
    makeDirectory(call.io, one);
    if (call.has("v")) call.io.stdout.write(`install: creating directory '${one}'\n`);
  }
  chmodSync(call.io.path(name), mode);
  chownSync(call.io.path(name), uid, gid);
}

async function file(call: Tool, { from, to }: CopyPair, mode: number, { uid, gid }: Ids): Promise<void> {
  const { io } = call;
  const source = statOf(io, from);
  // programs in /usr/bin are overlays, not real files
  const laidOver = source === undefined ? await call.bytes(from).catch(() => undefined) : undefined;
  if (source === undefined && laidOver === undefined)
    return call.fail(`cannot stat ${quoted(from)}: ${missingFileReason(call.io, from)}`);
  if (source?.isDirectory() === true) return call.fail(`omitting directory ${quoted(from)}`);
  if (source !== undefined && lstatOf(io, to)?.ino === source.ino)
    return call.fail(`${quoted(from)} and ${quoted(to)} are the same file`);
  const kept = keepBackup(call, to);
  try {
    // replace the old file instead of overwriting it, because it may be running
    const isOld = lstatOf(io, to) !== undefined;
    rmSync(entryPath(io, to), { force: true });
    if (laidOver === undefined) copyFileSync(io.path(from), entryPath(io, to));
    else writeFileSync(entryPath(io, to), laidOver);
    chmodSync(entryPath(io, to), mode);
    chownSync(entryPath(io, to), uid, gid);
    if (call.has("p") && source !== undefined) utimesSync(entryPath(io, to), source.atime, source.mtime);
    if (call.has("v"))
      io.stdout.write(`${isOld ? `removed ${quoted(to)}\n` : ""}${quoted(from)} -> ${quoted(to)}${kept}\n`);
  } catch (error) {
    call.fail(`cannot create regular file ${quoted(to)}: ${fileError(error)}`);
  }
}

async function install(call: Tool): Promise<void> {
  const given = call.value("m") ?? USUAL_MODE;
  const mode = changedMode(given, 0, false, 0);
  if (mode === undefined) throw new ToolError(`invalid mode ‘${given}’`);
  const ids = idsOf(call, call.value("o"), call.value("g"));
  if (call.has("d")) {
    if (call.words.length === 0) throw new ToolError("missing file operand", true);
    for (const name of call.words) directory(call, name, mode, ids);
    return;
  }
  const target = call.value("t") ?? (call.words.length > 1 ? call.words.at(-1) : undefined);
  if (call.has("D") && target !== undefined)
    mkdirSync(call.io.path(call.has("t") ? target : posix.dirname(target)), { recursive: true });
  for (const way of copyPairsOf(call)) await file(call, way, mode, ids);
}

const SPEC =
  "b backup:: C,compare c D d,directory g,group: m,mode: o,owner: p,preserve-timestamps s,strip S,suffix: t,target-directory: T,no-target-directory v,verbose";

export const commands: Commands = { install: tool("install", SPEC, install) };
