/** The result of a check (passed or failed, with a reason), and helpers for writing reasons. */

export interface Verdict {
  readonly passed: boolean;
  readonly reason: string;
  /** A command's output, which replaces `{output}` in a check's custom reasons. */
  readonly output?: string;
  /** A rule that must hold throughout was broken, so the check stays failed. */
  readonly isBreach?: true;
}

export const good = (reason: string): Verdict => ({ passed: true, reason });
export const bad = (reason: string): Verdict => ({ passed: false, reason });
export const breach = (reason: string): Verdict => ({ passed: false, reason, isBreach: true });

/** The first failed verdict, or a passed one with the reason `otherwise`. */
export function all(verdicts: readonly (Verdict | undefined)[], otherwise: string): Verdict {
  return verdicts.find((one): one is Verdict => one !== undefined && !one.passed) ?? good(otherwise);
}

/** The first failed verdict, or a passed one that joins all the reasons. */
export function each(verdicts: readonly Verdict[]): Verdict {
  return all(verdicts, verdicts.map(({ reason }) => reason).join("; "));
}

export const list = (words: readonly string[]): string =>
  words.length <= 1 ? (words[0] ?? "none") : `${words.slice(0, -1).join(", ")} and ${words.at(-1)!}`;
export const unreachable = (hosts: readonly string[]): Verdict =>
  bad(`etcd on ${list(hosts)} does not respond; check that it is running`);
export const seconds = (ms: number): string => `${(ms / 1000).toFixed(1)} s`;
export const short = (text: string): string => (text.length > 120 ? `${text.slice(0, 117)}...` : text);
