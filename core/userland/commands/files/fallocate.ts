/**
 * fallocate: creates a file of a given length. It allocates no disk space, because filling a host's disk would fill
 * your computer's disk.
 */
import { fileError } from "../../../base/platform/errno-text.ts";
import type { Commands } from "../command.ts";
import { openWithUmask } from "../shared/umask.ts";
import { statOf } from "../shared/file-lookup.ts";
import { bytesOf, fileLength } from "../shared/sizes.ts";
import { ToolError, type Tool, tool } from "../shared/tool.ts";
import { closeSync, fstatSync, ftruncateSync } from "../../../base/platform/confinement/fs.ts";

/** These options change a file's extents, which requires a dedicated disk. */
const INSIDE = ["c", "d", "i", "p", "z"] as const;

function fallocate(call: Tool): void {
  const [name] = call.words;
  if (name === undefined) throw new ToolError("no filename specified");
  if (call.words.length > 1) throw new ToolError("unexpected number of arguments", true);
  if (INSIDE.some((option) => call.has(option))) throw new ToolError("fallocate failed: Operation not supported");
  const given = call.value("l");
  if (given === undefined) throw new ToolError("no length argument specified");
  const [length, offset] = [given, call.value("o") ?? "0"].map(bytesOf);
  if (length === undefined || length === 0) throw new ToolError("invalid length value specified");
  if (offset === undefined) throw new ToolError("invalid offset value specified");
  try {
    const file = openWithUmask(call.io, name, statOf(call.io, name) === undefined ? "w" : "r+");
    try {
      const { size } = fstatSync(file);
      if (!call.has("n") && offset + length > size) ftruncateSync(file, fileLength(offset + length));
    } finally {
      closeSync(file);
    }
  } catch (error) {
    call.fail(`cannot open ${name}: ${fileError(error)}`);
  }
}

const OPTIONS =
  "c,collapse-range d,dig-holes i,insert-range l,length: n,keep-size o,offset: p,punch-hole z,zero-range x,posix";

export const commands: Commands = { fallocate: tool("fallocate", OPTIONS, fallocate) };
