/**
 * chronyc: shows this host's clock skew and corrects it with `makestep`. The reference time is your computer's clock.
 */
import { asUser, currentUser, ROOT } from "../../../base/platform/permissions/user.ts";
import { formatted } from "../../tools/dates/format.ts";
import type { Commands } from "../command.ts";
import { skewOf } from "../shared/fault-effects.ts";
import { type Tool, tool } from "../shared/tool.ts";

function tracking({ shell }: Tool): string {
  const seconds = skewOf(shell) / 1000;
  const rows = {
    "Reference ID": "7F7F0101 (lab)",
    Stratum: "2",
    "Ref time (UTC)": formatted("%a %b %d %T %Y", new Date()),
    "System time": `${Math.abs(seconds).toFixed(9)} seconds ${seconds < 0 ? "slow" : "fast"} of NTP time`,
    "Last offset": `${seconds < 0 ? "" : "+"}${seconds.toFixed(9)} seconds`,
    "Leap status": "Normal",
  };
  return Object.entries(rows)
    .map(([name, value]) => `${name.padEnd(16)}: ${value}\n`)
    .join("");
}

function sources({ shell }: Tool): string {
  const ms = skewOf(shell);
  const offset = `${ms < 0 ? "" : "+"}${Math.abs(ms) < 10_000 ? `${ms}ms` : `${Math.round(ms / 1000)}s`}`.padStart(7);
  const head = "MS Name/IP address         Stratum Poll Reach LastRx Last sample               ";
  return `${head}\n${"=".repeat(head.length)}\n^* ${"lab".padEnd(30)}1   6   377     1  ${offset}[${offset}] +/-    0ms\n`;
}

function makestep(call: Tool): string {
  const { host, world } = call.shell;
  if (currentUser().uid !== 0) {
    call.code = 1;
    return "501 Not authorised\n";
  }
  if (skewOf(call.shell) !== 0) asUser(ROOT, () => world.faults.undo(`clock-skew:${host.name}`));
  return "200 OK\n";
}

const VERBS: Readonly<Record<string, (call: Tool) => string>> = { tracking, sources, makestep };

function chronyc(call: Tool): void {
  const [verb = ""] = call.words;
  if (Object.hasOwn(VERBS, verb)) call.write(VERBS[verb]!(call));
  else call.fail(`the lab supports only these commands: ${Object.keys(VERBS).join(", ")}`);
}

export const commands: Commands = { chronyc: tool("chronyc", "n N a v", chronyc) };
