/** pgrep, kill, pkill: over the processes that the lab runs on this host, and the shell's own jobs. */
import type { ProcessRow } from "../world.ts";
import type { Commands, ShellCommand, ShellControl } from "./command.ts";
import { signalName } from "./systemctl.ts";

export function allProcesses(shell: ShellControl): ProcessRow[] {
  const { host, processes } = shell;
  return [
    { pid: 1, user: "root", state: "Ss", startedAt: host.processes()[0]?.startedAt ?? Date.now(), command: "/sbin/init" },
    ...host.processes(),
    ...processes.list().map(({ process, line, startedAt }) => ({ pid: process.pid, user: process.user.name, state: "S", startedAt, command: line })),
  ];
}

export function programName(row: ProcessRow): string {
  return row.command.split(" ")[0]!.split("/").at(-1)!;
}

function matching(rows: readonly ProcessRow[], pattern: string, full: boolean): readonly ProcessRow[] {
  return rows.filter((row) => (full ? row.command : programName(row)).includes(pattern));
}

const pgrep: ShellCommand = (io, shell) => {
  const flags = io.argv.filter((word) => word.startsWith("-"));
  const pattern = io.argv.find((word) => !word.startsWith("-"));
  if (pattern === undefined) {
    io.stderr.write("pgrep: no matching criteria specified\n");
    return Promise.resolve(2);
  }
  const rows = matching(
    shell.host.processes(),
    pattern,
    flags.some((flag) => flag.includes("f")),
  );
  for (const row of rows) io.stdout.write(flags.some((flag) => /[la]/.test(flag)) ? `${row.pid} ${row.command}\n` : `${row.pid}\n`);
  return Promise.resolve(rows.length > 0 ? 0 : 1);
};

/** The signal among the arguments (-9, -KILL, -s KILL), and what is left. */
function takeSignal(argv: readonly string[]): { signal: NodeJS.Signals; rest: string[] } {
  const rest = [...argv];
  let signal: NodeJS.Signals = "SIGTERM";
  const first = rest[0] ?? "";
  if (first === "-s" || first === "--signal") {
    signal = signalName(rest[1] ?? "TERM");
    rest.splice(0, 2);
  } else if (/^-(\d+|[A-Z]{3,}[0-9]?)$/.test(first)) {
    signal = signalName(first.slice(1));
    rest.shift();
  }
  if (rest[0] === "--") rest.shift();
  return { signal, rest };
}

const kill: ShellCommand = (io, shell) => {
  if (io.argv[0] === "-l") {
    io.stdout.write("HUP INT QUIT KILL USR1 TERM CONT STOP\n");
    return Promise.resolve(0);
  }
  const { signal, rest } = takeSignal(io.argv);
  if (rest.length === 0) {
    io.stderr.write("kill: usage: kill [-s sigspec | -signum | -sigspec] pid | jobspec ...\n");
    return Promise.resolve(2);
  }
  let code = 0;
  for (const target of rest) {
    const job = shell.processes.find(Number(target));
    if (job !== undefined) {
      if ((signal as string) !== "SIG0") job.kill(signal);
    } else if (!/^\d+$/.test(target)) {
      io.stderr.write(`bash: kill: ${target}: ${target.startsWith("%") ? "no such job" : "arguments must be process or job IDs"}\n`);
      code = 1;
    } else if (!((signal as string) === "SIG0" ? allProcesses(shell).some(({ pid }) => pid === Number(target)) : shell.host.signal(Number(target), signal))) {
      io.stderr.write(`bash: kill: (${target}) - No such process\n`);
      code = 1;
    }
  }
  return Promise.resolve(code);
};

const pkill: ShellCommand = (io, shell) => {
  const { signal, rest } = takeSignal(io.argv);
  const pattern = rest.find((word) => !word.startsWith("-"));
  if (pattern === undefined) {
    io.stderr.write("pkill: no matching criteria specified\n");
    return Promise.resolve(2);
  }
  const rows = matching(shell.host.processes(), pattern, rest.includes("-f"));
  for (const row of rows) shell.host.signal(row.pid, signal);
  return Promise.resolve(rows.length > 0 ? 0 : 1);
};

const killall: ShellCommand = (io, shell) => {
  const { signal, rest } = takeSignal(io.argv);
  let code = 0;
  for (const name of rest) {
    const rows = shell.host.processes().filter((row) => programName(row) === name);
    if (rows.length === 0) {
      io.stderr.write(`${name}: no process found\n`);
      code = 1;
    }
    for (const row of rows) shell.host.signal(row.pid, signal);
  }
  return Promise.resolve(code);
};

export const commands: Commands = {
  pgrep,
  pidof: (io, shell) => pgrep({ ...io, argv: io.argv.slice(0, 1) }, shell),
  kill,
  pkill,
  killall,
};
