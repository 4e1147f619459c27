/** What a host's kernel says. It stands in the journal, where its first words part one boot from the next. */
import type { JournalDesk, JournalLine } from "../shell/world.ts";
import { BUILD, RELEASE } from "./machine.ts";

export const KERNEL = "kernel";
export const BANNER = `Linux version ${RELEASE} ${BUILD}`;

export function kernelSays(journal: JournalDesk, text: string): void {
  journal.add(KERNEL, 0, text);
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
