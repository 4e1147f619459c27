/** killall: signals processes by name. */
import type { ProcessRow } from "../../world.ts";
import type { Commands } from "../command.ts";
import type { Tool } from "../shared/tool.ts";
import { named, killCommand } from "./process-matching.ts";

function byNames(call: Tool): ProcessRow[] {
  for (const name of call.words.filter((one) => named(call, one).length === 0)) {
    if (!call.has("q")) call.io.stderr.write(`${name}: no process found\n`);
    call.code = 1;
  }
  return call.words.flatMap((name) => named(call, name));
}

export const commands: Commands = { killall: killCommand("killall", "q,quiet", byNames) };
