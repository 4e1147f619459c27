/** uptime: prints the time since boot and the load average. */
import { loadavg } from "node:os";
import { formatted } from "../../tools/dates/format.ts";
import type { Commands, ShellControl } from "../command.ts";
import { type Tool, tool } from "../shared/tool.ts";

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

export const commands: Commands = { uptime: tool("uptime", "p,pretty s,since version,V", uptime) };
