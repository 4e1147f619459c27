/** systemd-notify: reports to the service manager that a unit is ready. */
import type { Commands } from "../command.ts";
import { ToolError } from "../../tools/text/getopt.ts";
import { tool } from "../shared/tool.ts";

const notify = tool("systemd-notify", "ready status: pid:: no-block", (call) => {
  if (call.io.env["NOTIFY_SOCKET"] === undefined)
    throw new ToolError("No status data could be sent: $NOTIFY_SOCKET was not set");
  if (call.has("ready") || call.words.includes("READY=1")) call.shell.host.notifyReady?.(call.io);
});

export const commands: Commands = { "systemd-notify": notify };
