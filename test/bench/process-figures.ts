/** Reads the resident memory and CPU time of a process from Linux's /proc. */
import { readdirSync, readFileSync } from "node:fs";

const PAGE_BYTES = 4096;

export function residentMegabytes(pid: number): number {
  return (Number(readFileSync(`/proc/${pid}/statm`, "utf8").split(" ")[1]) * PAGE_BYTES) / 1e6;
}

/**
 * CPU seconds used by all threads so far. Uses the scheduler's nanoseconds, because an idle member uses only a few of
 * the ticks that `stat` counts.
 */
export function cpuSeconds(pid: number): number {
  const ofThread = (thread: string): number =>
    Number.parseInt(readFileSync(`/proc/${pid}/task/${thread}/schedstat`, "utf8"));
  return readdirSync(`/proc/${pid}/task`).reduce((sum, thread) => sum + ofThread(thread), 0) / 1e9;
}
