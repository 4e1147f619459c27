/** A longer delay makes setTimeout fire at once. */
const MAX_DELAY_MS = 2 ** 31 - 1;

/**
 * Resolves after `ms` (at most 24 days), or as soon as `signal` aborts. It removes its abort listener, so it is safe to
 * call in a loop.
 */
export function pause(ms: number, signal: AbortSignal): Promise<void> {
  if (signal.aborted) return Promise.resolve();
  return new Promise((resolve) => {
    const end = (): void => {
      clearTimeout(timer);
      signal.removeEventListener("abort", end);
      resolve();
    };
    const timer = setTimeout(end, Math.min(ms, MAX_DELAY_MS));
    signal.addEventListener("abort", end, { once: true });
  });
}
