/** ps: the processes of this host, in the usual forms or by columns of one's own (-o pid,etime,args). */
import { totalmem } from "node:os";
import type { ProcessRow } from "../world.ts";
import type { Commands, ShellCommand } from "./command.ts";
import { allProcesses } from "../process-list.ts";
import { unitTime } from "./unit-status.ts";
import { programName, usageOf } from "../../kernel/usage.ts";

const two = (value: number): string => String(value).padStart(2, "0");

function startTime(at: number): string {
  const time = new Date(at);
  return `${two(time.getUTCHours())}:${two(time.getUTCMinutes())}`;
}

/** "0:07" */
function minutes(seconds: number): string {
  return `${Math.floor(seconds / 60)}:${two(Math.floor(seconds % 60))}`;
}

/** "03:07", "2-01:03:07" */
function elapsed(row: ProcessRow): string {
  const seconds = Math.max(0, Math.floor((Date.now() - row.startedAt) / 1000));
  const [days, hours] = [Math.floor(seconds / 86_400), Math.floor(seconds / 3600) % 24];
  return `${days > 0 ? `${days}-` : ""}${days > 0 || hours > 0 ? `${two(hours)}:` : ""}${two(Math.floor(seconds / 60) % 60)}:${two(seconds % 60)}`;
}

interface Column {
  readonly title: string;
  /** at least */
  readonly width: number;
  /** texts stand left */
  readonly text?: true;
  readonly of: (row: ProcessRow) => string;
}

const busyOf = (row: ProcessRow): number => (100 * usageOf(row).cpuSeconds) / Math.max(1, (Date.now() - row.startedAt) / 1000);
const kibibytes = (bytes: number): string => String(Math.floor(bytes / 1024));
const command: Column = { title: "COMMAND", width: 27, text: true, of: (row) => row.command };
const COLUMNS: Readonly<Record<string, Column>> = {
  pid: { title: "PID", width: 7, of: (row) => String(row.pid) },
  ppid: { title: "PPID", width: 7, of: (row) => (row.pid === 1 ? "0" : "1") },
  user: { title: "USER", width: 8, text: true, of: (row) => row.user },
  comm: { title: "COMMAND", width: 15, text: true, of: programName },
  args: command,
  command,
  cmd: { ...command, title: "CMD" },
  etime: { title: "ELAPSED", width: 11, of: elapsed },
  etimes: { title: "ELAPSED", width: 7, of: (row) => String(Math.floor((Date.now() - row.startedAt) / 1000)) },
  lstart: {
    title: "STARTED",
    width: 24,
    of: (row) =>
      unitTime(row.startedAt).replace(
        /^(\w+) (\d+)-(\d+)-(\d+) (\S+) UTC$/,
        (_, day: string, year: string, month: string, date: string, clock: string) =>
          `${day} ${MONTHS[Number(month) - 1]!} ${date.replace(/^0/, " ")} ${clock} ${year}`,
      ),
  },
  stat: { title: "STAT", width: 4, text: true, of: (row) => row.state },
  time: { title: "TIME", width: 8, of: (row) => `00:${minutes(usageOf(row).cpuSeconds).padStart(5, "0")}` },
  "%cpu": { title: "%CPU", width: 4, of: (row) => busyOf(row).toFixed(1) },
  pcpu: { title: "%CPU", width: 4, of: (row) => busyOf(row).toFixed(1) },
  "%mem": { title: "%MEM", width: 4, of: (row) => ((100 * usageOf(row).residentBytes) / totalmem()).toFixed(1) },
  pmem: { title: "%MEM", width: 4, of: (row) => ((100 * usageOf(row).residentBytes) / totalmem()).toFixed(1) },
  rss: { title: "RSS", width: 5, of: (row) => kibibytes(usageOf(row).residentBytes) },
  vsz: { title: "VSZ", width: 6, of: (row) => kibibytes(usageOf(row).virtualBytes) },
};
const MONTHS = ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];

/** `-o pid=,args`: an empty title for all takes the line of titles away. @returns undefined where there is no such column */
function tableOf(rows: readonly ProcessRow[], formats: readonly string[]): string | undefined {
  const wanted = formats.flatMap((format) => format.split(/[,\s]+/)).filter((one) => one !== "");
  const columns = wanted.map((one) => {
    const [name = "", title] = one.split("=");
    const column = COLUMNS[name];
    return column === undefined ? undefined : { ...column, title: title ?? column.title };
  });
  if (columns.includes(undefined)) return undefined;
  const known = columns as Column[];
  const cells = [...(known.every(({ title }) => title === "") ? [] : [known.map(({ title }) => title)]), ...rows.map((row) => known.map(({ of }) => of(row)))];
  const widths = known.map(({ width }, at) => Math.max(width, ...cells.map((row) => row[at]!.length)));
  return cells
    .map(
      (row) =>
        `${row.map((cell, at) => (known[at]!.text !== true ? cell.padStart(widths[at]!) : at === row.length - 1 ? cell : cell.padEnd(widths[at]!))).join(" ")}\n`,
    )
    .join("");
}

const ps: ShellCommand = (io, shell) => {
  const [pid, program] = ["-p", "-C"].map((flag) => io.argv[io.argv.indexOf(flag) + 1 || Infinity]);
  const rows = allProcesses(shell.host).filter(
    (row) => (pid === undefined || pid.split(",").includes(String(row.pid))) && (program === undefined || programName(row) === program),
  );
  const formats = io.argv.flatMap((word, at) =>
    /^-[a-zA-Z]*o$/.test(word) || word === "--format" ? (io.argv[at + 1] ?? "") : (/^(?:-o|--format=)(.+)$/.exec(word)?.[1] ?? []),
  );
  if (formats.length > 0) {
    const table = tableOf(rows, formats);
    if (table === undefined)
      io.stderr.write(`error: unknown user-defined format specifier "${formats.join(",")}"; here there are ${Object.keys(COLUMNS).join(", ")}\n`);
    else io.stdout.write(table);
    return Promise.resolve(table !== undefined && rows.length > 0 ? 0 : 1);
  }
  const long = /aux|ux|-u/.test(io.argv.join(" "));
  io.stdout.write(
    long ? "USER         PID %CPU %MEM    VSZ   RSS TTY      STAT START   TIME COMMAND\n" : "UID          PID    PPID  C STIME TTY          TIME CMD\n",
  );
  for (const row of rows) {
    const { cpuSeconds, virtualBytes, residentBytes } = usageOf(row);
    const busy = (100 * cpuSeconds) / Math.max(1, (Date.now() - row.startedAt) / 1000);
    const [user, id, start] = [row.user.padEnd(8), String(row.pid).padStart(7), startTime(row.startedAt)];
    if (long) {
      const sizes = [virtualBytes, residentBytes].map((bytes) => String(Math.floor(bytes / 1024)));
      io.stdout.write(
        `${user} ${id} ${busy.toFixed(1).padStart(4)} ${((100 * residentBytes) / totalmem()).toFixed(1).padStart(4)} ${sizes[0]!.padStart(6)} ${sizes[1]!.padStart(5)} ?        ${row.state.padEnd(4)} ${start} ${minutes(cpuSeconds).padStart(6)} ${row.command}\n`,
      );
    } else
      io.stdout.write(
        `${user} ${id} ${String(row.pid === 1 ? 0 : 1).padStart(7)} ${String(Math.min(99, Math.round(busy))).padStart(2)} ${start} ?        00:${minutes(cpuSeconds).padStart(5, "0")} ${row.command}\n`,
      );
  }
  return Promise.resolve(rows.length > 0 ? 0 : 1);
};

export const commands: Commands = { ps };
