/**
 * Runs a sync function repeatedly, never concurrently: soon after a change, or after the delay that the last sync
 * returned.
 */
import type { Clock, Timer } from "../../base/platform/clock.ts";

/**
 * Changes within this time are batched. It counts from the first change, so that a steady stream cannot postpone the
 * sync.
 */
const GATHER_MS = 40;

export class SyncLoop {
  private timer: Timer | undefined;
  private due = 0;
  private running: Promise<void> | undefined;
  private again = false;
  private over = false;
  /** those that wait for the end of the next sync */
  private readonly waiting: (() => void)[] = [];

  /** @param look returns the ms until the next sync */
  constructor(
    private readonly clock: Clock,
    private readonly look: () => Promise<number>,
  ) {}

  /** Schedules a sync after a change. */
  wake(): void {
    if (this.running === undefined) this.after(GATHER_MS);
    else this.again = true;
  }

  /** Schedules a sync, and resolves when it has finished. */
  synced(): Promise<void> {
    this.wake();
    return new Promise((resolve) => (this.over ? resolve() : this.waiting.push(resolve)));
  }

  /** Resolves when the running sync has finished. */
  async close(): Promise<void> {
    this.over = true;
    this.timer?.cancel();
    for (const resolve of this.waiting.splice(0)) resolve();
    await this.running;
  }

  private after(ms: number): void {
    const due = this.clock.monotonic() + ms;
    if (this.over || (this.timer !== undefined && this.due <= due)) return;
    this.timer?.cancel();
    this.due = due;
    this.timer = this.clock.after(ms, () => {
      this.timer = undefined;
      const waiting = this.waiting.splice(0);
      this.running = this.look().then((next) => {
        for (const resolve of waiting) resolve();
        this.running = undefined;
        this.after(this.again ? GATHER_MS : next);
        this.again = false;
      });
    });
  }
}
