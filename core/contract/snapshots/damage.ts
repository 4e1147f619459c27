/** Corruption found in a file, located as precisely as possible. */
export interface Damage {
  /** path on the host */
  readonly file: string;
  /** byte offset; null if the whole file is affected */
  readonly offset: number | null;
  /** "" if unknown */
  readonly expected: string;
  readonly found: string;
  /** one plain sentence */
  readonly text: string;
}
