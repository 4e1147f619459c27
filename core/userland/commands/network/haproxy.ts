/** haproxy. The implementation in tools/haproxy is loaded on first use. */
import type { Commands, ShellCommand } from "../command.ts";

const haproxy: ShellCommand = async (io, { host }) =>
  (await import("../../tools/haproxy/index.ts")).haproxy(io, (ports) => host.notifyReady?.(io, ports));

export const commands: Commands = { haproxy };
