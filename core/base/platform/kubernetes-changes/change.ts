/** A difference between Kubernetes releases that the lab implements. */
export interface Change {
  /** the first minor version that has it by default: 34 for Kubernetes 1.34 */
  readonly since: number;
  /** what an administrator sees from that version on, as a Markdown sentence */
  readonly what: string;
  /** a pull request of kubernetes/kubernetes such as "#134251", or a path in that repository */
  readonly source: string;
}

export type Changes = Readonly<Record<string, Change>>;
