/** What the system says of processes: resident memory and CPU time (Linux /proc). */
import { readdirSync, readFileSync } from "node:fs";

const PAGE_BYTES = 4096;

export function residentMegabytes(pid: number): number {
  return (Number(readFileSync(`/proc/${pid}/statm`, "utf8").split(" ")[1]) * PAGE_BYTES) / 1e6;
}

/** CPU seconds that its threads have used so far. From the scheduler's nanoseconds: an idle member uses only a few of the ticks that `stat` counts. */
export function cpuSeconds(pid: number): number {
  const ofThread = (thread: string): number =>
    Number.parseInt(readFileSync(`/proc/${pid}/task/${thread}/schedstat`, "utf8"));
  return readdirSync(`/proc/${pid}/task`).reduce((sum, thread) => sum + ofThread(thread), 0) / 1e9;
}
