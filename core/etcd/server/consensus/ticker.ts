/**
 * Raft's clock. It ticks on a fixed schedule, like Go's ticker: timer delays do not accumulate over an election
 * timeout, and missed ticks are dropped.
 *
 * Wake-ups are most of an idle member's CPU cost. So the ticker sleeps through ticks that would only increment a
 * counter, and delivers them on demand.
 */
import type { Clock, Timer } from "../../../base/platform/clock.ts";

export interface TickTarget {
  tick(): void;
  /** How many of the next ticks only increment a counter. */
  emptyTicks(): number;
}

export class Ticker {
  private timer: Timer | undefined;
  /** monotonic ms of the next tick */
  private due = 0;
  /** ticks to sleep through before the one that the timer is set for */
  private asleep = 0;
  private tickedAt: number;

  constructor(
    private readonly clock: Clock,
    private intervalMs: number,
    private readonly raft: TickTarget,
  ) {
    this.tickedAt = clock.monotonic();
  }

  get tickMs(): number {
    return this.intervalMs;
  }

  /** Monotonic time of the last tick. */
  get lastTick(): number {
    this.catchUp();
    return this.tickedAt;
  }

  /** The first tick fires one full interval from now. */
  start(): void {
    this.stop();
    this.due = this.clock.monotonic() + this.intervalMs;
    this.sleep();
  }

  stop(): void {
    this.catchUp();
    this.timer?.cancel();
    this.timer = undefined;
    this.asleep = 0;
  }

  setInterval(ms: number): void {
    if (ms === this.intervalMs) return;
    const runs = this.timer !== undefined;
    this.stop();
    this.intervalMs = ms;
    if (runs) this.start();
  }

  /** Delivers extra ticks outside the schedule. */
  add(count: number): void {
    this.catchUp();
    for (let done = 0; done < count; done++) this.raft.tick();
    this.tickedAt = this.clock.monotonic();
    this.reconsider();
  }

  /** Delivers the ticks slept through so far. Must run before anything reads or resets Raft's tick counters. */
  catchUp(now = this.asleep > 0 ? this.clock.monotonic() : 0): void {
    while (this.asleep > 0 && this.due <= now) {
      this.asleep--;
      this.tickedAt = this.due;
      this.due += this.intervalMs;
      this.raft.tick();
    }
  }

  /** Reschedules the timer, because `emptyTicks` may have decreased. */
  reconsider(): void {
    if (this.asleep === 0) return;
    this.stop();
    this.sleep();
  }

  private sleep(): void {
    this.asleep = this.raft.emptyTicks();
    const wakeAt = this.due + this.asleep * this.intervalMs;
    this.timer = this.clock.after(Math.max(0, Math.round(wakeAt - this.clock.monotonic())), () => {
      this.catchUp(Infinity);
      this.tickedAt = this.clock.monotonic();
      this.due = (this.tickedAt - this.due < this.intervalMs ? this.due : this.tickedAt) + this.intervalMs;
      this.raft.tick();
      // a failing tick stops the member, and this ticker with it
      if (this.timer !== undefined) this.sleep();
    });
  }
}
