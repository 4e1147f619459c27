/** The shell's interface to a host's journal. */

export interface JournalLine {
  /** wall-clock ms */
  readonly at: number;
  readonly unit: string;
  readonly pid: number;
  readonly text: string;
  /** the writer, if it is not the unit: a program name or logger's tag */
  readonly tag?: string;
  /** the syslog level (0 is emergency), if the writer gave one */
  readonly level?: number;
}

export interface JournalAccess {
  add(unit: string, pid: number, text: string, tag?: string, level?: number): void;
  /** oldest first */
  read(unit?: string): Promise<readonly JournalLine[]>;
  /** @returns a function that unsubscribes */
  follow(listener: (line: JournalLine) => void): () => void;
}
