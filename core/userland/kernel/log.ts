/** A host's kernel log. It is stored in the journal, where the boot banner separates one boot from the next. */
import type { JournalAccess, JournalLine } from "../world.ts";
import { BUILD, RELEASE } from "./machine.ts";

export const KERNEL = "kernel";
export const BANNER = `Linux version ${RELEASE} ${BUILD}`;

/** The syslog levels, starting at 0. */
export const LEVELS = ["emerg", "alert", "crit", "err", "warning", "notice", "info", "debug"];

/** @returns -1 if the name is unknown */
export function levelNamed(name: string): number {
  return /^[0-7]$/.test(name)
    ? Number(name)
    : LEVELS.indexOf(name.replace(/^error$/, "err").replace(/^warn$/, "warning"));
}

/** Apart from the boot banner, the kernel logs only errors. */
export function logKernelMessage(journal: JournalAccess, text: string): void {
  journal.add(KERNEL, 0, text, undefined, levelNamed(text === BANNER ? "notice" : "err"));
}

/** Oldest first. The start of the oldest boot may have been dropped from the journal. */
export function bootsIn(lines: readonly JournalLine[]): JournalLine[][] {
  const boots: JournalLine[][] = [];
  for (const line of lines) {
    if (boots.length === 0 || (line.unit === KERNEL && line.text === BANNER)) boots.push([]);
    boots.at(-1)!.push(line);
  }
  return boots;
}
