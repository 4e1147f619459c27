/**
 * The restart delay of a container that keeps exiting: 10 s, doubling up to 5 min, and reset after 10 min without a
 * restart (client-go's flowcontrol.Backoff).
 */
const FIRST_MS = 10_000;
const LONGEST_MS = 300_000;

export class BackOff {
  private readonly entries = new Map<string, { ms: number; at: number }>();

  /** The remaining delay in ms for a container that exited at `endedAt`; 0 if it may start. */
  left(key: string, endedAt: number, now: number): number {
    const entry = this.entries.get(key);
    if (entry === undefined || now - entry.at > 2 * LONGEST_MS) return 0;
    return Math.max(0, endedAt + entry.ms - now);
  }

  /** The full delay in ms. */
  get(key: string): number {
    return this.entries.get(key)?.ms ?? 0;
  }

  /** Records a restart, which increases the next delay. @param at when the container exited */
  next(key: string, at: number): void {
    const entry = this.entries.get(key);
    const ms = entry === undefined || at - entry.at > 2 * LONGEST_MS ? FIRST_MS : Math.min(LONGEST_MS, entry.ms * 2);
    this.entries.set(key, { ms, at });
  }

  forget(prefix: string): void {
    for (const key of this.entries.keys()) if (key.startsWith(prefix)) this.entries.delete(key);
  }
}

/** Formats a delay like a Go duration: 10s, 1m20s, 5m0s. */
export function formatBackOff(ms: number): string {
  const seconds = Math.round(ms / 1000);
  return seconds < 60 ? `${seconds}s` : `${Math.floor(seconds / 60)}m${seconds % 60}s`;
}
