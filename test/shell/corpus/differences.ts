/** Snippets that the lab's shell answers otherwise than bash, and why. `BASH_DIFFERENCES=write` writes this list anew and keeps its reasons. */

export interface Difference {
  readonly topic: string;
  readonly title: string;
  /** "open": not looked at yet */
  readonly reason: string;
}

export const differences: readonly Difference[] = [
  { topic: "archives", title: "xz and bzip2", reason: "hosts of a lab have gzip only, and say so" },
  { topic: "functions", title: "type tells what a name is", reason: "functions are shown as they were written" },
  { topic: "functions", title: "shown by declare", reason: "functions are shown as they were written" },
  { topic: "pipelines", title: "named pipes", reason: "hosts of a lab have no named pipes" },
];
