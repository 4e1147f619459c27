/** A time limit for one seed that does not depend on system load. It catches processes that spin or hang. */
import type { ChildProcess } from "node:child_process";
import { readFileSync } from "node:fs";

/** The minimum share of CPU time that a working process gets, even under heavy load. */
const WORKS = 0.01;
/** Time is counted in polls, this many per limit. A suspend or Ctrl-Z of any length falls between two polls. */
const POLLS = 10;

/** The CPU time that a process has used, in ms; undefined if the system does not report it. */
function processorMs({ pid }: ChildProcess): number | undefined {
  try {
    // user and system time, in hundredths of a second; the process name before them may contain any character
    const fields = readFileSync(`/proc/${pid}/stat`, "utf8")
      .replace(/^.*\) /s, "")
      .split(" ");
    return (Number(fields[11]) + Number(fields[12])) * 10;
  } catch {
    return undefined;
  }
}

/**
 * Calls `over` when the process has used `limitMs` of CPU time from now, or has been almost idle for that long. If the
 * system does not report CPU time, wall-clock time is used.
 * @returns a function that cancels the limit
 */
export function limitProcess(child: ChildProcess, limitMs: number, over: () => void): () => void {
  const begun = processorMs(child);
  const seen = [begun];
  const timer = setInterval(() => {
    const now = processorMs(child);
    if (seen.push(now) <= POLLS) return;
    const before = seen.shift();
    if (now !== undefined && before !== undefined && now - before >= limitMs * WORKS && now - begun! < limitMs) return;
    clearInterval(timer);
    over();
  }, limitMs / POLLS);
  return () => clearInterval(timer);
}
