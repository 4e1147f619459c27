/** reboot, poweroff and shutdown; uptime and dmesg, which tell of the time since. */
import { loadavg } from "node:os";
import { currentUser, asUser, ROOT } from "../../base/platform/permissions/user.ts";
import { formatted } from "../tools/dates/format.ts";
import type { ProgramIo } from "../../programs/program.ts";
import { bootsIn, KERNEL } from "../kernel/log.ts";
import type { Commands, ShellCommand, ShellControl } from "./command.ts";
import { removeRules, rulesOf } from "./link-rules.ts";
import { Refusal, type Tool, tool } from "./tool.ts";

/** It returns at once, as systemd's does; the host is gone for all others from then on. */
export function shutDown(io: ProgramIo, shell: ShellControl, reboots: boolean): number {
  if (currentUser().uid !== 0) {
    io.stderr.write(`Call to ${reboots ? "Reboot" : "PowerOff"} failed: Access denied\n`);
    return 1;
  }
  const { host, world, processes } = shell;
  if (host.off === true) return 0;
  // a kernel forgets them
  for (const program of ["tc", "iptables", "nft"] as const) removeRules(shell, rulesOf(shell, program));
  asUser(ROOT, () => world.faults.shutDown(host.name, reboots));
  processes.endOthers();
  return 0;
}

const command = (name: string, reboots: boolean): ShellCommand =>
  tool(name, "f,force no-wall p,poweroff", ({ io, shell }) => shutDown(io, shell, reboots));

function shutdown(call: Tool): number {
  if (call.has("c")) return 0;
  if (!/^(now|\+0)$/.test(call.words[0] ?? ""))
    throw new Refusal("the lab does not support scheduled shutdowns: use the time 'now'");
  return shutDown(call.io, call.shell, call.has("r"));
}

const counted = (count: number, unit: string): string => `${count} ${unit}${count === 1 ? "" : "s"}`;

/** The first line of `uptime` and `top`. */
export function uptimeLine({ host }: ShellControl): string {
  const minutes = Math.floor((Date.now() - host.bootedAt) / 60_000);
  const [days, hours] = [Math.floor(minutes / 1440), Math.floor(minutes / 60) % 24];
  const clock =
    hours === 0 ? `${minutes % 60} min` : `${String(hours).padStart(2)}:${String(minutes % 60).padStart(2, "0")}`;
  const load = loadavg().map((one) => one.toFixed(2));
  return `${formatted("%T", new Date())} up ${days === 0 ? "" : `${counted(days, "day")}, `}${clock},  1 user,  load average: ${load.join(", ")}`;
}

function uptime(call: Tool): void {
  const { bootedAt } = call.shell.host;
  const minutes = Math.floor((Date.now() - bootedAt) / 60_000);
  const parts = [
    counted(Math.floor(minutes / 1440), "day"),
    counted(Math.floor(minutes / 60) % 24, "hour"),
    counted(minutes % 60, "minute"),
  ];
  if (call.has("s")) call.write(`${formatted("%F %T", new Date(bootedAt))}\n`);
  else if (call.has("p")) call.write(`up ${parts.filter((part) => !part.startsWith("0 ")).join(", ") || parts[2]!}\n`);
  else call.write(` ${uptimeLine(call.shell)}\n`);
}

async function dmesg(call: Tool): Promise<void> {
  const { journal, bootedAt } = call.shell.host;
  for (const { at, text } of bootsIn(await journal.read(KERNEL)).at(-1) ?? []) {
    const time = call.has("T")
      ? formatted("%a %b %e %T %Y", new Date(at))
      : (Math.max(0, at - bootedAt) / 1000).toFixed(6).padStart(12);
    call.io.stdout.write(`${call.has("t") ? "" : `[${time}] `}${text}\n`);
  }
}

export const commands: Commands = {
  reboot: command("reboot", true),
  poweroff: command("poweroff", false),
  halt: command("halt", false),
  shutdown: tool("shutdown", "r,reboot h H,halt P,poweroff c no-wall", shutdown),
  uptime: tool("uptime", "p,pretty s,since version,V", uptime),
  dmesg: tool("dmesg", "T,ctime t,notime k,kernel H,human P,nopager L,color::", dmesg),
};
