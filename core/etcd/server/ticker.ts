/**
 * Raft's clock. It ticks on the beat, as Go's ticker: being late does not add up over the ticks of an election's wait, and beats that were
 * missed are not made up for.
 *
 * Waking up is most of what an idle member costs. So ticks that can only be counted are slept through, and told when somebody asks.
 */
import type { Clock, Timer } from "../../base/platform/clock.ts";

export interface Ticked {
  tick(): void;
  /** How many of the coming ticks bring nothing. */
  emptyTicks(): number;
}

export class Ticker {
  private timer: Timer | undefined;
  /** monotonic ms of the next tick */
  private due = 0;
  /** ticks before the one that the timer is set for */
  private asleep = 0;
  private tickedAt: number;

  constructor(
    private readonly clock: Clock,
    private intervalMs: number,
    private readonly raft: Ticked,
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

  /** The first tick comes a whole interval from now. */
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

  /** Ticks beside the beat. */
  add(count: number): void {
    this.catchUp();
    for (let done = 0; done < count; done++) this.raft.tick();
    this.tickedAt = this.clock.monotonic();
    this.reconsider();
  }

  /** Tells the ticks that were slept through: before anything looks at their count, or resets it. */
  catchUp(now = this.asleep > 0 ? this.clock.monotonic() : 0): void {
    while (this.asleep > 0 && this.due <= now) {
      this.asleep--;
      this.tickedAt = this.due;
      this.due += this.intervalMs;
      this.raft.tick();
    }
  }

  /** Fewer ticks may be empty than it was told. */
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
      // a tick that fails ends the member
      if (this.timer !== undefined) this.sleep();
    });
  }
}
