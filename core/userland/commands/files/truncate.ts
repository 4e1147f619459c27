/** truncate: sets the size of a file. */
import { fileError } from "../../../base/platform/errno-text.ts";
import type { Commands } from "../command.ts";
import { writeWithUmask } from "../shared/umask.ts";
import { statOf } from "../shared/file-lookup.ts";
import { bytesOf, fileLength } from "../shared/sizes.ts";
import { ToolError, type Tool, tool } from "../shared/tool.ts";
import { quoted } from "../shared/quoted.ts";
import { truncateSync } from "../../../base/platform/permissions/fs.ts";
import { missingFileReason } from "../../../programs/missing-file-reason.ts";

/** `10K`, `+5`, `-5`, `<5` (at most), `>5` (at least), `/5` and `%5` (round down or up to a multiple) */
const CHANGED: Readonly<Record<string, (before: number, size: number) => number>> = {
  "": (_, size) => size,
  "+": (before, size) => before + size,
  "-": (before, size) => Math.max(0, before - size),
  "<": Math.min,
  ">": Math.max,
  "/": (before, size) => Math.floor(before / size) * size,
  "%": (before, size) => Math.ceil(before / size) * size,
};

function truncate(call: Tool): void {
  const { io } = call;
  const [given, model] = [call.value("s"), call.value("r")];
  if (given === undefined && model === undefined)
    throw new ToolError("you must specify either ‘--size’ or ‘--reference’", true);
  if (call.words.length === 0) throw new ToolError("missing file operand", true);
  const [, sign, text] = /^([-+<>/%]?)(.*)$/s.exec(given ?? "+0")!;
  const size = bytesOf(text!);
  if (size === undefined) throw new ToolError(`Invalid number: ‘${given!}’`);
  if (size === 0 && (sign === "/" || sign === "%")) throw new ToolError("division by zero");
  const known = model === undefined ? undefined : statOf(io, model);
  if (model !== undefined && known === undefined)
    throw new ToolError(`cannot stat ${quoted(model)}: ${missingFileReason(io, model)}`);
  for (const name of call.words) {
    const before = statOf(io, name)?.size;
    if (before === undefined && call.has("c")) continue;
    try {
      if (before === undefined) writeWithUmask(io, name, Buffer.alloc(0));
      truncateSync(io.path(name), fileLength(CHANGED[sign!]!(known?.size ?? before ?? 0, size)));
    } catch (error) {
      call.fail(`cannot open ${quoted(name)} for writing: ${fileError(error)}`);
    }
  }
}

export const commands: Commands = { truncate: tool("truncate", "c,no-create r,reference: s,size:", truncate) };
