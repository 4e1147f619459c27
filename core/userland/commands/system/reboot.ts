/** reboot, poweroff and halt. */
import type { Commands, ShellCommand } from "../command.ts";
import { tool } from "../shared/tool.ts";
import { shutDown } from "./shutdown.ts";

const command = (name: string, reboots: boolean): ShellCommand =>
  tool(name, "f,force no-wall p,poweroff", ({ io, shell }) => shutDown(io, shell, reboots));

export const commands: Commands = {
  reboot: command("reboot", true),
  poweroff: command("poweroff", false),
  halt: command("halt", false),
};
