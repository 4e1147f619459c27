/** How long one seed may take, whatever else the machine does: one that computes for ever or does nothing is over. */
import type { ChildProcess } from "node:child_process";
import { readFileSync } from "node:fs";

/** Share of the time that a process which works gets even beside much other work. */
const WORKS = 0.01;
/** Time is counted in looks, this many in a limit: a laptop's sleep, or Ctrl-Z, passes between two of them, however long it is. */
const LOOKS = 10;

/** Time that a process has had of the processors, ms; undefined where nobody tells. */
function processorMs({ pid }: ChildProcess): number | undefined {
  try {
    // user and system time, in hundredths of a second; the name before them may hold anything
    const fields = readFileSync(`/proc/${pid}/stat`, "utf8")
      .replace(/^.*\) /s, "")
      .split(" ");
    return (Number(fields[11]) + Number(fields[12])) * 10;
  } catch {
    return undefined;
  }
}

/**
 * Calls `over` when the process has had the processor for `limitMs` from now, or nearly did nothing as long as that. Where the system tells
 * no processor's time, the clock's counts.
 * @returns ends the watch
 */
export function limitProcess(child: ChildProcess, limitMs: number, over: () => void): () => void {
  const begun = processorMs(child);
  const seen = [begun];
  const timer = setInterval(() => {
    const now = processorMs(child);
    if (seen.push(now) <= LOOKS) return;
    const before = seen.shift();
    if (now !== undefined && before !== undefined && now - before >= limitMs * WORKS && now - begun! < limitMs) return;
    clearInterval(timer);
    over();
  }, limitMs / LOOKS);
  return () => clearInterval(timer);
}
