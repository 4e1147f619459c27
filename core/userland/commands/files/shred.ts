/** shred: overwrites a file, such as a key or a snapshot that contains secrets. */
import { randomBytes } from "node:crypto";
import { posix } from "node:path";
import { chmodSync, open, unlinkSync } from "../../../base/platform/permissions/fs.ts";
import { fileError } from "../../../base/platform/errno-text.ts";
import type { Commands } from "../command.ts";
import { entryPath } from "../../../programs/entry-path.ts";
import { quotedIfNeeded } from "../shared/quoted.ts";
import { bytesOf } from "../shared/sizes.ts";
import { ToolError, type Tool, tool } from "../shared/tool.ts";

const SPEC = "f,force n,iterations: s,size: u remove:: v,verbose x,exact z,zero random-source:";
const PASSES = 3;
/** The last block of a file is overwritten in full. */
const BLOCK_BYTES = 4096;
const CHUNK_BYTES = 1024 * 1024;

type Pass = "random" | "000000";

async function overwrite(call: Tool, name: string, passes: readonly Pass[], wanted: number | undefined): Promise<void> {
  const { io } = call;
  const file = await open(io.path(name), "r+").catch((error: NodeJS.ErrnoException) => {
    if (!call.has("f") || error.code !== "EACCES") throw error;
    chmodSync(io.path(name), 0o600);
    return open(io.path(name), "r+");
  });
  try {
    const { size: own } = await file.stat();
    const size = wanted ?? (call.has("x") ? own : Math.ceil(own / BLOCK_BYTES) * BLOCK_BYTES);
    for (const [index, pass] of size === 0 ? [] : passes.entries()) {
      if (call.has("v"))
        io.stderr.write(`shred: ${quotedIfNeeded(name)}: pass ${index + 1}/${passes.length} (${pass})...\n`);
      for (let at = 0; at < size; at += CHUNK_BYTES) {
        io.signal.throwIfAborted();
        const length = Math.min(CHUNK_BYTES, size - at);
        await file.write(pass === "random" ? randomBytes(length) : Buffer.alloc(length), 0, length, at);
      }
    }
    if (call.has("u") || call.has("remove")) await file.truncate();
  } finally {
    await file.close();
  }
}

function remove(call: Tool, name: string): void {
  const report = (about: string, what: string): void =>
    void (call.has("v") && call.io.stderr.write(`shred: ${quotedIfNeeded(about)}: ${what}\n`));
  report(name, "removing");
  unlinkSync(entryPath(call.io, name));
  // GNU shred renames the file to ever shorter names; a host's directory keeps no trace of the name anyway
  const { length } = call.value("remove") === "unlink" ? "" : posix.basename(name);
  const wiped = (zeros: number): string => name.slice(0, -length) + "0".repeat(zeros);
  for (let zeros = length; zeros > 0; zeros--)
    report(zeros === length ? name : wiped(zeros + 1), `renamed to ${wiped(zeros)}`);
  report(name, "removed");
}

async function shred(call: Tool): Promise<void> {
  const [count = String(PASSES), sized] = [call.value("n"), call.value("s")];
  if (!/^\d{1,6}$/.test(count)) throw new ToolError(`invalid number of passes: ‘${count}’`);
  const size = sized === undefined ? undefined : bytesOf(sized);
  if (sized !== undefined && size === undefined) throw new ToolError(`invalid file size: ‘${sized}’`);
  if (call.words.length === 0) throw new ToolError("missing file operand", true);
  const passes = [...Array<Pass>(Number(count)).fill("random"), ...(call.has("z") ? ["000000" as const] : [])];
  for (const name of call.words) {
    let doing = "open for writing";
    try {
      await overwrite(call, name, passes, size);
      doing = "remove";
      if (call.has("u") || call.has("remove")) remove(call, name);
    } catch (error) {
      if (call.io.signal.aborted) return;
      call.fail(`${quotedIfNeeded(name)}: failed to ${doing}: ${fileError(error)}`);
    }
  }
}

export const commands: Commands = { shred: tool("shred", SPEC, shred) };
