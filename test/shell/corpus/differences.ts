/**
 * Snippets for which the lab's shell differs from bash, and why. `BASH_DIFFERENCES=write` regenerates this list and
 * keeps the reasons.
 */

export interface Difference {
  readonly topic: string;
  readonly title: string;
  /** "open" if the difference has not been investigated. */
  readonly reason: string;
}

export const differences: readonly Difference[] = [
  { topic: "archives", title: "xz and bzip2", reason: "lab hosts support only gzip, and report that" },
  { topic: "functions", title: "type classifies names", reason: "functions are shown as they were written" },
  { topic: "functions", title: "shown by declare", reason: "functions are shown as they were written" },
  { topic: "pipelines", title: "named pipes", reason: "hosts of a lab have no named pipes" },
];
