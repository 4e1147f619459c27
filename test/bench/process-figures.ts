/** Reads the memory and CPU time of processes from Linux's /proc. A process that has exited counts as nothing. */
import { readdirSync, readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";

function unlessGone<T>(read: () => T, nothing: T): T {
  try {
    return read();
  } catch (error) {
    if (!["ENOENT", "ESRCH"].includes((error as NodeJS.ErrnoException).code ?? "")) throw error;
    return nothing;
  }
}

const procFile = (pid: number, name: string): string =>
  unlessGone(() => readFileSync(`/proc/${pid}/${name}`, "utf8"), "");

/** A process and all its descendants. */
export function family(root: number): number[] {
  const pids = readdirSync("/proc").map(Number).filter(Number.isInteger);
  const children = Map.groupBy(pids, (pid) => Number(/^.*\) \S+ (\d+)/s.exec(procFile(pid, "stat"))?.[1]));
  const found = [root];
  for (const pid of found) found.push(...(children.get(pid) ?? []));
  return found;
}

/** Such as "etcd", or "chromium renderer". */
export function programOf(pid: number): string {
  const line = procFile(pid, "cmdline");
  if (line.includes("chrom")) return `chromium ${/--type=([\w-]+)/.exec(line)?.[1] ?? "browser"}`;
  return /\/bin\/(?!node\0)([\w-]+)\0/.exec(line)?.[1] ?? "other";
}

/** The labs and browsers that this process has started, without the test harness's own processes. */
export const ourProcesses = (): number[] =>
  family(process.pid).filter((pid) => pid !== process.pid && programOf(pid) !== "other");

const megabytesIn = (text: string, field: string): number =>
  (Number(new RegExp(`^${field}:\\s+(\\d+)`, "m").exec(text)?.[1] ?? 0) * 1024) / 1e6;

export const residentMegabytes = (pid: number): number => megabytesIn(procFile(pid, "status"), "VmRSS");

/** Without the pages of files, such as the program's code, which the kernel may evict at any time. */
export const allocatedMegabytes = (pid: number): number => {
  const status = procFile(pid, "status");
  return megabytesIn(status, "RssAnon") + megabytesIn(status, "RssShmem") + megabytesIn(status, "VmSwap");
};

/** The sum of the proportional set sizes, in which a page that the processes share counts once. */
export const totalMegabytes = (pids: readonly number[]): number =>
  pids.reduce((sum, pid) => sum + megabytesIn(procFile(pid, "smaps_rollup"), "Pss"), 0);

/**
 * CPU seconds used by all threads so far. Uses the scheduler's nanoseconds, because an idle member uses only a few of
 * the ticks that `stat` counts.
 */
export function cpuSeconds(pid: number): number {
  const ofThread = (thread: string): number => Number.parseInt(procFile(pid, `task/${thread}/schedstat`)) || 0;
  const threads = unlessGone(() => readdirSync(`/proc/${pid}/task`), []);
  return threads.reduce((sum, thread) => sum + ofThread(thread), 0) / 1e9;
}

/** The CPU use of these processes during the next `ms`, in percent of a core. */
export async function cpuPercent(pids: readonly number[], ms: number): Promise<number> {
  const before = pids.map(cpuSeconds);
  await sleep(ms);
  return (pids.reduce((sum, pid, at) => sum + Math.max(0, cpuSeconds(pid) - before[at]!), 0) * 100_000) / ms;
}
