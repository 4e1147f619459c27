import type { Entry } from "../entry.ts";

/** A form in which a log viewer or its API exports a log. */
export interface ExportFormat {
  readonly name: string;
  /** @param head the beginning of the file */
  recognizes(head: string): boolean;
  /** @param onEntry receives a string for a line outside the export, such as a title or a prompt */
  reader(onEntry: (entry: Entry | string) => void): ExportReader;
}

export interface ExportReader {
  /** the number of values that exceeded the limit of a line */
  readonly shortened: number;
  write(text: string): void;
  /** @returns false if the export is truncated */
  end(): boolean;
}

/** An export may begin after a title, a prompt or the fence of a code block. */
export const LEADING_LINES_MAX = 5;
