/** What the operating system reports about a process. */
import { readFileSync } from "node:fs";

/** Field numbers in /proc/PID/stat, as in proc_pid_stat(5). */
const STATE = 3;
const THREADS = 20;
const START_TIME = 22;

/** Whether a process with this ID exists and has not ended, even if it belongs to another user. */
export function isRunning(pid: number): boolean {
  try {
    process.kill(pid, 0);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "EPERM") return false;
  }
  // A zombie keeps its ID until its parent reaps it, which may never happen in a container without an init process.
  // The state describes only the main thread, and another thread may still be writing.
  return !(statField(pid, STATE) === "Z" && statField(pid, THREADS) === "1");
}

/** A process's start time in clock ticks since boot; "" if not available. */
export function startOf(pid: number): string {
  return statField(pid, START_TIME);
}

/** @returns "" if the process is gone, or if the system has no /proc */
function statField(pid: number, field: number): string {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, "latin1");
    // The program's name comes before the state, and may contain spaces and parentheses.
    return stat.slice(stat.lastIndexOf(")") + 2).split(" ")[field - STATE] ?? "";
  } catch {
    return "";
  }
}
