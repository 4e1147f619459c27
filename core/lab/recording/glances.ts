/**
 * What nobody tells unasked and the recording is to have all the same: watchers, leases, certificates and snapshot files, at a pace that
 * costs next to nothing, and only while a window is there.
 */
import type { Clock, Timer } from "../../base/platform/clock.ts";
import { WATCHING_EVERY_MS } from "../../contract/recording.ts";

/** The hosts' files are searched at every so many glances at watchers. */
const SNAPSHOTS_EVERY = 3;

export class Glances {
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
