/** What goes on and on is told some five times a second, because quicker than that nobody reads it; after a quiet time at once. */

/** From one time to the next, ms. */
const PACE_MS = 200;

export class Pace {
  private toldAt = -Infinity;
  private due = Infinity;

  /** There is something to tell, in its pace and not before `patience` ms. @returns in how many ms that is */
  want(now: number, patience = 0): number {
    return this.need(now, Math.max(patience, this.toldAt + PACE_MS - now));
  }

  /** There is something to tell that has no pace. @returns in how many ms that is */
  need(now: number, patience = 0): number {
    this.due = Math.min(this.due, now + patience);
    return patience;
  }

  /** When there is something to tell; infinite: not by itself. */
  get dueAt(): number {
    return this.due;
  }

  /** Something else is told now: what is not quite due goes along, and both have one time from then on. */
  isNear(now: number): boolean {
    return now - this.toldAt >= PACE_MS / 2;
  }

  /** @param something there was something to tell */
  told(now: number, something: boolean): void {
    if (something) this.toldAt = now;
    this.due = Infinity;
  }
}
