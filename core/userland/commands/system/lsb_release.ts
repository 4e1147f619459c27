/** lsb_release: prints the host's distribution. */
import type { Commands } from "../command.ts";
import { type Tool, tool } from "../shared/tool.ts";
import { osReleaseField } from "../shared/host-settings.ts";

const RELEASE_LINES = [
  ["i", "Distributor ID", "NAME"],
  ["d", "Description", "PRETTY_NAME"],
  ["r", "Release", "VERSION_ID"],
  ["c", "Codename", "VERSION_CODENAME"],
] as const;

function release(call: Tool): void {
  for (const [letter, title, name] of RELEASE_LINES)
    if (call.has(letter) || call.has("a"))
      call.write(`${call.has("s") ? "" : `${title}:\t`}${osReleaseField(call.shell, name, "n/a")}\n`);
}

export const commands: Commands = {
  lsb_release: tool("lsb_release", "i,id d,description r,release c,codename a,all s,short", release),
};
