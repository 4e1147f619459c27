/** The columns of ps, by the names that -o and --sort accept. */
import { totalmem } from "node:os";
import { formatted } from "../../../tools/dates/format.ts";
import { PAGE_BYTES, programName, type Usage } from "../../../kernel/usage.ts";
import type { ProcessRow } from "../../../world.ts";

export interface Listed extends ProcessRow, Usage {
  /** with arguments and environment if requested */
  readonly shownCommand: string;
  readonly uid: number;
  /** elapsed time */
  readonly seconds: number;
  readonly terminal: string;
}

export interface Column {
  readonly title: string;
  /** minimum width */
  readonly width: number;
  /** left-aligned */
  readonly text?: true;
  readonly of: (row: Listed) => string | number;
  /** the sort key, if it differs from the displayed value */
  readonly by?: (row: Listed) => number;
}

const two = (value: number): string => String(Math.floor(value)).padStart(2, "0");

/** "03:07", "2-01:03:07" */
function span(seconds: number, withHours: boolean): string {
  const days = Math.floor(seconds / 86_400);
  return `${days > 0 ? `${days}-` : ""}${withHours || seconds >= 3600 ? `${two((seconds / 3600) % 24)}:` : ""}${two((seconds / 60) % 60)}:${two(seconds % 60)}`;
}

const busy = (row: Listed): number => (100 * row.cpuSeconds) / Math.max(1, row.seconds);
const began = (title: string, width: number, format: string): Column => ({
  title,
  width,
  of: (row) => formatted(format, new Date(row.startedAt)),
  by: (row) => row.startedAt,
});
const share = (title: string, by: (row: Listed) => number): Column => ({
  title,
  width: 4,
  of: (row) => by(row).toFixed(1),
  by,
});

const args: Column = { title: "COMMAND", width: 27, text: true, of: (row) => row.shownCommand };
const comm: Column = { title: "COMMAND", width: 15, text: true, of: programName };
const user: Column = { title: "USER", width: 8, text: true, of: (row) => row.user };
const tty: Column = { title: "TT", width: 8, text: true, of: (row) => row.terminal };
const state: Column = { title: "S", width: 1, text: true, of: (row) => row.state[0]! };
const time: Column = { title: "TIME", width: 8, of: (row) => span(row.cpuSeconds, true), by: (row) => row.cpuSeconds };
const nice: Column = { title: "NI", width: 3, of: () => 0 };
const cpu = share("%CPU", busy);
const memory = share("%MEM", (row) => (100 * row.residentBytes) / totalmem());

export const COLUMNS: Readonly<Record<string, Column>> = {
  pid: { title: "PID", width: 7, of: (row) => row.pid },
  ppid: { title: "PPID", width: 7, of: (row) => (row.pid === 1 ? 0 : 1) },
  uid: { title: "UID", width: 5, of: (row) => row.uid },
  user,
  euser: { ...user, title: "EUSER" },
  comm,
  ucmd: { ...comm, title: "CMD" },
  args,
  command: args,
  cmd: { ...args, title: "CMD" },
  tty,
  tname: { ...tty, title: "TTY" },
  etime: { title: "ELAPSED", width: 11, of: (row) => span(row.seconds, false), by: (row) => row.seconds },
  etimes: { title: "ELAPSED", width: 7, of: (row) => Math.floor(row.seconds) },
  lstart: began("STARTED", 24, "%a %b %e %T %Y"),
  start: began("STARTED", 8, "%T"),
  start_time: began("START", 5, "%R"),
  stime: began("STIME", 5, "%R"),
  stat: { title: "STAT", width: 4, text: true, of: (row) => row.state },
  s: state,
  state,
  time,
  cputime: time,
  bsdtime: { ...time, width: 6, of: (row) => `${Math.floor(row.cpuSeconds / 60)}:${two(row.cpuSeconds % 60)}` },
  c: { title: "C", width: 2, of: (row) => Math.min(99, Math.floor(busy(row))) },
  "%cpu": cpu,
  pcpu: cpu,
  "%mem": memory,
  pmem: memory,
  rss: { title: "RSS", width: 5, of: (row) => Math.floor(row.residentBytes / 1024) },
  vsz: { title: "VSZ", width: 6, of: (row) => Math.floor(row.virtualBytes / 1024) },
  nlwp: { title: "NLWP", width: 4, of: (row) => row.threads },
  sz: { title: "SZ", width: 5, of: (row) => Math.floor(row.virtualBytes / PAGE_BYTES) },
  // typical constant values, because scripts count the columns
  f: { title: "F", width: 1, of: () => 0 },
  opri: { title: "PRI", width: 3, of: () => 80 },
  pri: { title: "PRI", width: 3, of: () => 19 },
  priority: { title: "PRI", width: 3, of: () => 20 },
  cls: { title: "CLS", width: 3, of: () => "TS" },
  tpgid: { title: "TPGID", width: 7, of: () => -1 },
  label: { title: "LABEL", width: 31, text: true, of: () => "-" },
  psr: { title: "PSR", width: 3, of: () => 0 },
  addr: { title: "ADDR", width: 4, text: true, of: () => "-" },
  wchan: { title: "WCHAN", width: 6, text: true, of: () => "-" },
  ni: nice,
  nice,
};
