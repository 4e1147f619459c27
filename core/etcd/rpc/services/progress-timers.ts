/**
 * The timers of watch progress notifications. etcd lengthens each stream's interval by up to a tenth, at random. An API
 * server has dozens of streams, which would each wake both processes separately. So streams that open within a tenth
 * of the interval share one timer, and their notifications one write. Each still waits as long as it may in etcd.
 */
import type { Clock, Timer } from "../../../base/platform/clock.ts";

interface Group {
  /** monotonic ms until which a stream may join */
  readonly openUntil: number;
  readonly notifiers: Set<() => void>;
  timer?: Timer;
}

export class ProgressTimers {
  private newest: Group | undefined;

  constructor(
    private readonly clock: Clock,
    private readonly intervalMs: number,
  ) {}

  /** Calls `notify` at each interval, until it is canceled. */
  every(notify: () => void): Timer {
    const group = this.openGroup();
    group.notifiers.add(notify);
    return {
      cancel: () => {
        group.notifiers.delete(notify);
        if (group.notifiers.size === 0) group.timer?.cancel();
      },
    };
  }

  private openGroup(): Group {
    const { newest, intervalMs } = this;
    const now = this.clock.monotonic();
    if (newest !== undefined && newest.notifiers.size > 0 && now <= newest.openUntil) return newest;
    const group: Group = { openUntil: now + intervalMs / 10, notifiers: new Set() };
    this.arm(group, intervalMs + intervalMs / 10);
    return (this.newest = group);
  }

  private arm(group: Group, delayMs: number): void {
    group.timer = this.clock.after(delayMs, () => {
      this.arm(group, this.intervalMs);
      for (const notify of group.notifiers) notify();
    });
  }
}
