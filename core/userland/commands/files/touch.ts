/** touch: creates files and sets their times. `-d '8 days ago'` helps to test a cleanup script. */
import { fileError } from "../../../base/platform/errno-text.ts";
import type { Commands } from "../command.ts";
import { timeOf } from "../system/date.ts";
import { openWithUmask } from "../shared/umask.ts";
import { lstatOf, statOf } from "../shared/file-lookup.ts";
import { entryPath } from "../../../programs/entry-path.ts";
import { ToolError, type Tool, tool } from "../shared/tool.ts";
import { quoted } from "../shared/quoted.ts";
import { closeSync, lutimesSync, utimesSync } from "../../../base/platform/permissions/fs.ts";
import { missingFileReason } from "../../../programs/missing-file-reason.ts";

/** [[CC]YY]MMDDhhmm[.ss], in UTC as everywhere in a lab */
function stampOf(text: string): Date | undefined {
  const match = /^(\d\d)?(\d\d)?(\d\d)(\d\d)(\d\d)(\d\d)(?:\.(\d\d))?$/.exec(text);
  if (match === null) return undefined;
  const [, first, second, ...rest] = match;
  const year =
    second !== undefined
      ? Number(`${first!}${second}`)
      : first !== undefined
        ? Number(first) + (Number(first) < 69 ? 2000 : 1900)
        : new Date().getUTCFullYear();
  const [month, day, hour, minute, seconds] = rest.map((one) => Number(one ?? 0));
  return new Date(Date.UTC(year, month! - 1, day, hour, minute, seconds));
}

/** @returns the access and modification times to set */
function timesOf(call: Tool): { readonly atime: Date; readonly mtime: Date } {
  const [date, stamp, reference] = [call.value("d"), call.value("t"), call.value("r")];
  const model = reference === undefined ? undefined : statOf(call.io, reference);
  if (reference !== undefined && model === undefined)
    throw new ToolError(`failed to get attributes of '${reference}': ${missingFileReason(call.io, reference)}`);
  // with a reference file, a date is relative to that file's time
  const base = model?.mtime ?? new Date();
  const at = date !== undefined ? timeOf(date, base) : stamp !== undefined ? stampOf(stamp) : base;
  if (at === undefined) throw new ToolError(`invalid date format ‘${date ?? stamp!}’`);
  return { atime: date === undefined && model !== undefined ? model.atime : at, mtime: at };
}

function touch(call: Tool): void {
  const { io } = call;
  const { atime, mtime } = timesOf(call);
  if (call.words.length === 0) throw new ToolError("missing file operand", true);
  const what = call.value("time") ?? "";
  const onlyUse = (call.has("a") && !call.has("m")) || /^(access|atime|use)$/.test(what);
  const onlyChange = (call.has("m") && !call.has("a")) || /^(modify|mtime)$/.test(what);
  for (const name of call.words) {
    try {
      if ((call.has("h") ? lstatOf(io, name) : statOf(io, name)) === undefined) {
        if (call.has("c") || call.has("h")) continue;
        closeSync(openWithUmask(io, name, "a"));
      }
      const before = call.has("h") ? lstatOf(io, name)! : statOf(io, name)!;
      const times = [onlyChange ? before.atime : atime, onlyUse ? before.mtime : mtime] as const;
      if (call.has("h")) lutimesSync(entryPath(io, name), ...times);
      else utimesSync(io.path(name), ...times);
    } catch (error) {
      call.fail(`cannot touch ${quoted(name)}: ${fileError(error)}`);
    }
  }
}

export const commands: Commands = {
  touch: tool("touch", "a c,no-create d,date: f h,no-dereference m r,reference: t: time:", touch),
};
