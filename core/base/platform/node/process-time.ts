/**
 * Wall-clock time in a process on a lab host, which `fault skew-clock` can shift. In any other process it is the real
 * time.
 */

/**
 * Environment variable: how many ms the host's clock is ahead when the process starts. Later changes arrive as a
 * `ClockMessage`.
 */
export const CLOCK_SKEW = "QUORUM_LAB_CLOCK_SKEW_MS";

let skewMs = Number(process.env[CLOCK_SKEW]) || 0;

/** ms since 1970 */
export const processTime = (): number => Date.now() + skewMs;

export function setProcessSkew(ms: number): void {
  skewMs = ms;
}
