/** All processes of a host: init, its services, and the processes of its shells. */
import { procOf } from "./kernel/proc-files.ts";
import { ProcDirectory } from "./kernel/proc-directory.ts";
import { shellProcesses } from "./shell/processes.ts";
import type { ProcessRow, ShellHost } from "./world.ts";

export function allProcesses(host: ShellHost): ProcessRow[] {
  const services = host.processes();
  return [
    { pid: 1, user: "root", state: "Ss", startedAt: host.bootedAt, command: "/sbin/init" },
    ...services,
    // a unit's shell is listed as that service
    ...shellProcesses(host)
      .rows.filter(({ line }) => !services.some(({ command, state }) => command === line && state.endsWith("s")))
      .map(({ process, line, startedAt }) => ({
        pid: process.pid,
        user: process.user.name,
        state: process.stoppedBy === undefined ? "S" : "T",
        startedAt,
        command: line,
      })),
  ];
}

/** The shells themselves, whose PIDs are `$$`. */
export function loginsOf(host: ShellHost): ProcessRow[] {
  return shellProcesses(host).logins.map((pid) => ({
    pid,
    user: "root",
    state: "Ss",
    startedAt: host.bootedAt,
    command: "bash",
  }));
}

/** @param root the root of the host's tree */
export function procDirectoryOf(root: string, host: () => ShellHost): ProcDirectory {
  return new ProcDirectory(root, () => procOf(host(), [...loginsOf(host()), ...allProcesses(host())]));
}
