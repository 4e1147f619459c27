/** shutdown, and the host shutdown that reboot, poweroff and systemctl also use. */
import { currentUser, asUser, ROOT } from "../../../base/platform/permissions/user.ts";
import type { ProgramIo } from "../../../programs/program.ts";
import type { Commands, ShellControl } from "../command.ts";
import { ToolError, type Tool, tool } from "../shared/tool.ts";

/** Returns immediately, as in systemd. The host is unreachable from then on. */
export function shutDown(io: ProgramIo, shell: ShellControl, reboots: boolean): number {
  if (currentUser().uid !== 0) {
    io.stderr.write(`Call to ${reboots ? "Reboot" : "PowerOff"} failed: Access denied\n`);
    return 1;
  }
  const { host, world, processes } = shell;
  if (host.off === true) return 0;
  asUser(ROOT, () => world.faults.shutDown(host.name, reboots));
  processes.endOthers();
  return 0;
}

function shutdown(call: Tool): number {
  if (call.has("c")) return 0;
  if (!/^(now|\+0)$/.test(call.words[0] ?? ""))
    throw new ToolError("the lab does not support scheduled shutdowns: use the time 'now'");
  return shutDown(call.io, call.shell, call.has("r"));
}

export const commands: Commands = { shutdown: tool("shutdown", "r,reboot h H,halt P,poweroff c no-wall", shutdown) };
