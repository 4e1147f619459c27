/**
 * A member's wall clock with injected skew. Raft, leases and timeouts use the monotonic clock, as in etcd (Go's
 * time.Time includes it), and skew does not affect that clock on a real host either. So skew shows only where
 * wall-clock times are compared: in peer probing ("prober found high clock drift") and in tokens with an expiry time.
 */
import type { Clock, Timer } from "../../../base/platform/clock.ts";

export class SkewedClock implements Clock {
  private skewMs = 0;

  constructor(private readonly clock: Clock) {}

  /** @param skewMs ahead of true time; negative: behind */
  setSkew(skewMs: number): void {
    this.skewMs = skewMs;
  }

  now(): number {
    return this.clock.now() + this.skewMs;
  }

  monotonic(): number {
    return this.clock.monotonic();
  }

  after(delayMs: number, fire: () => void): Timer {
    return this.clock.after(delayMs, fire);
  }
}
