/** Confirms that this member is still the leader before it acts as one, and transfers leadership. */
import type { Clock } from "../../../base/platform/clock.ts";
import { idHex } from "../../../base/proto/id-hex.ts";
import type { Log } from "../log.ts";
import type { RaftLoop } from "./raft-loop.ts";
import type { ReadIndex } from "./read-index.ts";
import type { RuntimeStatus } from "../runtime-status.ts";

/** How often to check whether the transferee has become leader, ms. */
const POLL_MS = 20;

export class Leadership {
  constructor(
    private readonly parts: {
      readonly status: RuntimeStatus;
      readonly loop: RaftLoop;
      readonly reads: ReadIndex;
      readonly clock: Clock;
      readonly log: Log;
      readonly heartbeatMs: number;
    },
  ) {}

  /**
   * A leader that has not ticked recently may have been deposed, so it confirms its leadership with a ReadIndex round.
   */
  async ensure(): Promise<boolean> {
    const { status, loop, clock, reads, log } = this.parts;
    if (clock.monotonic() - loop.lastTick < 3 * loop.tickMs) return status.isLeader;
    try {
      await reads.wait();
    } catch (error) {
      log.warn("Failed to check current member's leadership", { error: (error as Error).message });
      return false;
    }
    return status.isLeader;
  }

  /**
   * Transfers leadership and waits until the transferee is leader.
   * @param signal cancels the wait
   */
  async transfer(to: bigint, signal: AbortSignal, timeoutMs: number): Promise<boolean> {
    const { status, loop, clock, log, heartbeatMs } = this.parts;
    const local = { "local-member-id": idHex(status.memberId) };
    log.info("leadership transfer starting", { ...local, "transferee-member-id": idHex(to) });
    loop.transferLeader(to);
    const deadline = clock.monotonic() + timeoutMs;
    while (status.lead !== to) {
      if (signal.aborted || clock.monotonic() > deadline) return false;
      await status.pause(Math.min(heartbeatMs, POLL_MS));
    }
    log.info("leadership transfer finished", { ...local, "new-leader-member-id": idHex(to) });
    return true;
  }
}
