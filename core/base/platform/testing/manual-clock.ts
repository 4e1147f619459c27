/** A manually advanced clock, for testing code that uses timers. */
import type { Clock, Timer } from "../clock.ts";

interface Alarm {
  readonly due: number;
  readonly order: number;
  readonly fire: () => void;
}

export class ManualClock implements Clock {
  private elapsed = 0;
  private order = 0;
  private alarms: Alarm[] = [];

  /** @param start what `now` returns at first */
  constructor(private readonly start = 1_700_000_000_000) {}

  now(): number {
    return this.start + this.elapsed;
  }

  monotonic(): number {
    return this.elapsed;
  }

  after(delayMs: number, fire: () => void): Timer {
    const alarm = { due: this.elapsed + delayMs, order: this.order++, fire };
    this.alarms.push(alarm);
    return { cancel: () => (this.alarms = this.alarms.filter((other) => other !== alarm)) };
  }

  get pending(): number {
    return this.alarms.length;
  }

  /** Advances by `ms`. Timers fire at their due times, and promises settle in between. */
  async advance(ms: number): Promise<void> {
    const end = this.elapsed + ms;
    do await settle();
    while (this.fireNext(end));
    this.elapsed = end;
    await settle();
  }

  /** Like `advance`, but no promise settles before it returns. */
  advanceSync(ms: number): void {
    const end = this.elapsed + ms;
    while (this.fireNext(end));
    this.elapsed = end;
  }

  /** @returns whether a timer was due by `end` */
  private fireNext(end: number): boolean {
    const next = this.alarms.filter((alarm) => alarm.due <= end).sort((a, b) => a.due - b.due || a.order - b.order)[0];
    if (next === undefined) return false;
    this.alarms = this.alarms.filter((alarm) => alarm !== next);
    this.elapsed = Math.max(this.elapsed, next.due);
    next.fire();
    return true;
  }
}

async function settle(): Promise<void> {
  for (let turn = 0; turn < 10; turn++) await Promise.resolve();
}
