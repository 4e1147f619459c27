/** The resources that a host's processes use on your computer, where it reports them (proc(5)). */
import { readdirSync, readFileSync, readlinkSync } from "node:fs";
import type { ProcessRow } from "../world.ts";

export const TICKS_PER_SECOND = 100;
export const PAGE_BYTES = 4096;
/** Programs that run as a separate OS process. The others run in the lab's process, with simulated PIDs. */
const OWN_PROCESS = /(^|\/)(etcd|kube-apiserver)( |$)/;

export interface Usage {
  readonly cpuSeconds: number;
  readonly threads: number;
  readonly virtualBytes: number;
  readonly residentBytes: number;
}

const NO_USAGE: Usage = { cpuSeconds: 0, threads: 1, virtualBytes: 0, residentBytes: 0 };

/** @returns undefined if the process has exited, the file was closed, or the system has no /proc */
export function ifKnown<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}

export function programName(row: ProcessRow): string {
  return row.command.split(" ")[0]!.split("/").at(-1)!;
}

/** A shell command line may name such a program too, but its PID is simulated. */
const hasOwnProcess = (row: ProcessRow): boolean => row.ports !== undefined && OWN_PROCESS.test(row.command);

export function usageOf(row: ProcessRow): Usage {
  const text = hasOwnProcess(row) ? ifKnown(() => readFileSync(`/proc/${row.pid}/stat`, "utf8")) : undefined;
  if (text === undefined) return NO_USAGE;
  // the name in parentheses may contain anything; it is followed by state, ppid, ...
  const fields = text
    .slice(text.lastIndexOf(")") + 2)
    .split(" ")
    .map(Number);
  return {
    cpuSeconds: (fields[11]! + fields[12]!) / TICKS_PER_SECOND,
    threads: fields[17]!,
    virtualBytes: fields[20]!,
    residentBytes: fields[21]! * PAGE_BYTES,
  };
}

/** A process's open files: paths on the local computer, and names such as `socket:[123]`. */
export function descriptorsOf(row: ProcessRow): { readonly fd: number; readonly target: string }[] {
  const directory = `/proc/${row.pid}/fd`;
  return ((hasOwnProcess(row) ? ifKnown(() => readdirSync(directory)) : undefined) ?? []).flatMap((fd) => {
    const target = ifKnown(() => readlinkSync(`${directory}/${fd}`));
    return target === undefined ? [] : [{ fd: Number(fd), target }];
  });
}

/** A program started on a host inherits the limits of the lab's process. */
export function limitsText(): string | undefined {
  return ifKnown(() => readFileSync("/proc/self/limits", "utf8"));
}
