/**
 * Limits continuous updates to about five per second, as fast as they can be read. After an idle period, an update is
 * sent at once.
 */

/** Minimum interval in ms. */
const PACE_MS = 200;

export class Throttle {
  private reportedAt = -Infinity;
  private due = Infinity;

  /** Schedules a throttled update, no sooner than `patience` ms from now. @returns the delay in ms */
  want(now: number, patience = 0): number {
    return this.need(now, Math.max(patience, this.reportedAt + PACE_MS - now));
  }

  /** Schedules an update that bypasses the throttle. @returns the delay in ms */
  need(now: number, patience = 0): number {
    this.due = Math.min(this.due, now + patience);
    return patience;
  }

  /** When the next update is due; Infinity if none is scheduled. */
  get dueAt(): number {
    return this.due;
  }

  /** Whether an update that is almost due may join a frame that is sent now, which synchronizes the two. */
  isNear(now: number): boolean {
    return now - this.reportedAt >= PACE_MS / 2;
  }

  /** @param something whether an update was sent */
  reported(now: number, something: boolean): void {
    if (something) this.reportedAt = now;
    this.due = Infinity;
  }
}
