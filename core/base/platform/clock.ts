/** The clock interface. Deterministic code takes a Clock; only `platform/node` and the simulators create one. */

export interface Timer {
  /** Cancels the timer; does nothing if it has already fired. */
  cancel(): void;
}

export interface Clock {
  /** Wall time, milliseconds since 1970. May jump. */
  now(): number;
  /** Milliseconds from an arbitrary start, with fractions; never decreases. */
  monotonic(): number;
  /** Calls `fire` once after `delayMs`. */
  after(delayMs: number, fire: () => void): Timer;
}
