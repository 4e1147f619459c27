/** Reads the resident memory and CPU time of a process from Linux's /proc. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

const PAGE_BYTES = 4096;

/** A process and all its descendants. */
export function family(root: number): number[] {
  const parents = new Map<number, number>();
  for (const name of readdirSync("/proc")) {
    if (!/^\d+$/.test(name)) continue;
    const stat = join("/proc", name, "stat");
    if (existsSync(stat))
      parents.set(
        Number(name),
        Number(
          readFileSync(stat, "utf8")
            .replace(/^.*\) /, "")
            .split(" ")[1],
        ),
      );
  }
  const found = [root];
  for (const pid of found) for (const [child, parent] of parents) if (parent === pid) found.push(child);
  return found;
}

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
