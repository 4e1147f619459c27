/** How many files and connections a process may have open. */
import { readFileSync } from "node:fs";

/** This process's RLIMIT_NOFILE; undefined if it is unknown or unlimited. */
export function openFilesMax(): number | undefined {
  if (process.platform !== "linux") return undefined;
  try {
    const limit = /^Max open files\s+(\d+)/m.exec(readFileSync("/proc/self/limits", "latin1"))?.[1];
    return limit === undefined ? undefined : Number(limit);
  } catch {
    return undefined; // no /proc
  }
}
