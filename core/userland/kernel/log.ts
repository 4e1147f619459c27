/** A host's kernel log. It is stored in the journal, where the boot banner separates one boot from the next. */
import type { JournalAccess, JournalLine } from "../world.ts";
import { BUILD, RELEASE } from "./machine.ts";

export const KERNEL = "kernel";
export const BANNER = `Linux version ${RELEASE} ${BUILD}`;

/** Of syslog, from 0. */
export const LEVELS = ["emerg", "alert", "crit", "err", "warning", "notice", "info", "debug"];

/** @returns -1 where it is none */
export function levelNamed(name: string): number {
  return /^[0-7]$/.test(name)
    ? Number(name)
    : LEVELS.indexOf(name.replace(/^error$/, "err").replace(/^warn$/, "warning"));
}

/** But for its first words, it speaks of errors only. */
export function logKernelMessage(journal: JournalAccess, text: string): void {
  journal.add(KERNEL, 0, text, undefined, levelNamed(text === BANNER ? "notice" : "err"));
}

/** Oldest first. Of the oldest the journal may have lost the beginning. */
export function bootsIn(lines: readonly JournalLine[]): JournalLine[][] {
  const boots: JournalLine[][] = [];
  for (const line of lines) {
    if (boots.length === 0 || (line.unit === KERNEL && line.text === BANNER)) boots.push([]);
    boots.at(-1)!.push(line);
  }
  return boots;
}
