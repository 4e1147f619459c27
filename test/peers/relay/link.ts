/** One direction of the network between two hosts, as TCP connections experience it: nothing is lost or reordered. */
import type { Clock, Timer } from "../../../core/base/platform/clock.ts";
import { type LinkFault, stallWaitMs } from "../../../core/base/probe/faults.ts";

/** How soon held segments are retransmitted after a cut has ended. */
const RETRANSMIT_MS = 50;

interface Segment {
  readonly arrivesAt: number;
  readonly deliver: () => void;
}

export class Link {
  private readonly inFlight: Segment[] = [];
  private timer: Timer | undefined;
  /** When the link has transmitted all that it has accepted. */
  private freeAt = 0;

  /** @param fault returns the current settings @param random returns a number from 0 to 1 */
  constructor(
    private readonly clock: Clock,
    private readonly fault: () => LinkFault,
    private readonly random: () => number = Math.random,
  ) {}

  /** @returns the milliseconds until the segment has left the sender's queue */
  send(bytes: number, deliver: () => void): number {
    const { delayMs, jitterMs, bandwidth, stallMs } = this.fault();
    const now = this.clock.monotonic();
    this.freeAt = bandwidth === 0 ? now : Math.max(now, this.freeAt) + (bytes / bandwidth) * 1000;
    const queuedMs = this.freeAt - now;
    const dueMs = queuedMs + delayMs + this.random() * jitterMs;
    this.inFlight.push({ arrivesAt: now + dueMs + stallWaitMs(stallMs, this.clock.now() + dueMs), deliver });
    if (this.timer === undefined) this.deliverDue();
    return queuedMs;
  }

  close(): void {
    this.timer?.cancel();
    this.inFlight.length = 0;
  }

  /** A segment waits for all earlier segments, even if its own latency is shorter. */
  private deliverDue(): void {
    this.timer = undefined;
    const now = this.clock.monotonic();
    const { cut } = this.fault();
    const waiting = cut ? 0 : this.inFlight.findIndex(({ arrivesAt }) => arrivesAt > now);
    const due = this.inFlight.splice(0, waiting < 0 ? this.inFlight.length : waiting);
    const [next] = this.inFlight;
    if (next !== undefined)
      this.timer = this.clock.after(cut ? RETRANSMIT_MS : next.arrivesAt - now, () => this.deliverDue());
    for (const { deliver } of due) deliver();
  }
}
