/** findmnt: shows the host's only file system. */
import { DISK } from "../../kernel/machine.ts";
import type { Commands } from "../command.ts";
import { statOf } from "../shared/file-lookup.ts";
import { type Tool, tool } from "../shared/tool.ts";
import { table, sizes, TABLE } from "./mount-table.ts";

function findmnt(call: Tool): number {
  const [within, named] = [call.value("T"), call.words[0] ?? call.value("M") ?? call.value("S")];
  const isFound =
    within !== undefined
      ? statOf(call.io, within) !== undefined
      : named === undefined || named === DISK.target || named === DISK.source;
  if (!isFound || call.value("t")?.split(",").includes(DISK.type) === false) return 1;
  table(call, "TARGET,SOURCE,FSTYPE,OPTIONS", [
    { TARGET: DISK.target, SOURCE: DISK.source, FSTYPE: DISK.type, OPTIONS: DISK.options, ...sizes(call) },
  ]);
  return 0;
}

export const commands: Commands = {
  findmnt: tool("findmnt", `${TABLE} T,target: M,mountpoint: S,source: t,types: f,first-only`, findmnt),
};
