/** pgrep: lists the processes that match a pattern. */
import { programName } from "../../kernel/usage.ts";
import type { Commands } from "../command.ts";
import { type Tool, tool } from "../shared/tool.ts";
import { CRITERIA, matching } from "./process-matching.ts";

function pgrep(call: Tool): number {
  const rows = matching(call);
  const lines = rows.map(
    (row) => `${row.pid}${call.has("a") ? ` ${row.command}` : call.has("l") ? ` ${programName(row)}` : ""}`,
  );
  if (rows.length > 0 && !call.has("c")) call.io.stdout.write(`${lines.join(call.value("d") ?? "\n")}\n`);
  return rows.length > 0 ? 0 : 1;
}

export const commands: Commands = {
  pgrep: tool("pgrep", `${CRITERIA} l,list-name a,list-full d,delimiter:`, pgrep, 2),
};
