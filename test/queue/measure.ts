/** Runs with every test file, and attaches the file's cost to its result. */
import { readFileSync } from "node:fs";
import { afterAll } from "vitest";
import type { Cost } from "./costs.ts";

declare module "vitest" {
  interface TaskMeta {
    cost?: Cost;
  }
}

const TICKS_PER_SECOND = 100;

/** The CPU time of a process and its descendants, including those that have ended. */
function ticksOfTree(pid: string): number {
  try {
    // utime, stime, cutime and cstime. The command's name, in parentheses, may contain spaces.
    const own = readFileSync(`/proc/${pid}/stat`, "utf8").split(") ").at(-1)!.split(" ").slice(11, 15).map(Number);
    const children = readFileSync(`/proc/${pid}/task/${pid}/children`, "utf8").match(/\d+/g) ?? [];
    return [...own, ...children.map(ticksOfTree)].reduce((sum, ticks) => sum + ticks);
  } catch {
    // It has just ended.
    return 0;
  }
}

/** Only Linux reports the time of child processes. */
function cpuSeconds(): number {
  const { user, system } = process.cpuUsage();
  return Math.max(ticksOfTree(String(process.pid)) / TICKS_PER_SECOND, (user + system) / 1e6);
}

const startedAt = process.uptime();
let cpu = 0;
let last = cpuSeconds();

/** The total falls when a process is orphaned, as Chromium's are when it closes. So only the increases are added. */
function sample(): void {
  const now = cpuSeconds();
  cpu += Math.max(0, now - last);
  last = now;
}
const sampler = setInterval(sample, 1000).unref();

// oxlint-disable-next-line no-empty-pattern -- Vitest requires a pattern here
afterAll(({}, file) => {
  clearInterval(sampler);
  sample();
  file.meta.cost = { cpu, wall: process.uptime() - startedAt };
});
