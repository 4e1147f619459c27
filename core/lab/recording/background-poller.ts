/**
 * Polls the data that a recording needs but nothing pushes: watchers, leases, certificates and snapshot files. It polls
 * at a low rate, and only while a window is connected.
 */
import type { Clock, Timer } from "../../base/platform/clock.ts";
import { WATCHING_EVERY_MS } from "../../contract/recording/state.ts";

/** Snapshot files are searched for on every third poll. */
const SNAPSHOTS_EVERY = 3;

export class BackgroundPoller {
  private timer: Timer | undefined;
  private count = 0;

  constructor(
    private readonly clock: Clock,
    private readonly ask: {
      readonly watching: () => void;
      readonly certificates: () => void;
      readonly snapshots: () => void;
    },
  ) {}

  set(on: boolean): void {
    if (on === (this.timer !== undefined)) return;
    this.timer?.cancel();
    this.timer = undefined;
    if (!on) return;
    this.ask.certificates();
    this.next();
  }

  private next(): void {
    this.timer = this.clock.after(WATCHING_EVERY_MS, () => {
      this.ask.watching();
      this.ask.certificates();
      if (this.count++ % SNAPSHOTS_EVERY === 0) this.ask.snapshots();
      this.next();
    });
  }
}
