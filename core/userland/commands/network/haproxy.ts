/** haproxy. The implementation in tools/haproxy is loaded on first use. */
import type { Commands, ShellCommand } from "../command.ts";

const haproxy: ShellCommand = async (io, { host, isLogin, processes }) =>
  (await import("../../tools/haproxy/index.ts")).haproxy(io, {
    addressBook: { ...io.addressBook, ...host.bookOf?.("haproxy") },
    onListening: (ports) => host.notifyReady?.(io, ports),
    adoptDaemon: isLogin ? host.adoptDaemon?.bind(host) : undefined,
    terminate: (pid) => void processes.signal(pid, "SIGTERM"),
  });

export const commands: Commands = { haproxy };
