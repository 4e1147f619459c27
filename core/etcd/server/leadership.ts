/** Confirms that this member is still the leader before it acts as one, and transfers leadership. */
import type { Clock } from "../../base/platform/clock.ts";
import { type Log, hex } from "./log.ts";
import type { RaftLoop } from "./raft-loop.ts";
import type { ReadIndex } from "./read-index.ts";
import type { Standing } from "./standing.ts";

/** How often to check whether the transferee has become leader, ms. */
const LOOK_MS = 20;

export class Leadership {
  constructor(
    private readonly parts: {
      readonly standing: Standing;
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
    const { standing, loop, clock, reads, log } = this.parts;
    if (clock.monotonic() - loop.lastTick < 3 * loop.tickMs) return standing.isLeader;
    try {
      await reads.wait();
    } catch (error) {
      log.warn("Failed to check current member's leadership", { error: (error as Error).message });
      return false;
    }
    return standing.isLeader;
  }

  /**
   * Transfers leadership and waits until the transferee is leader.
   * @param signal cancels the wait
   */
  async handOver(to: bigint, given: AbortSignal, timeoutMs: number): Promise<boolean> {
    const { standing, loop, clock, log, heartbeatMs } = this.parts;
    const local = { "local-member-id": hex(standing.memberId) };
    log.info("leadership transfer starting", { ...local, "transferee-member-id": hex(to) });
    loop.transferLeader(to);
    const deadline = clock.monotonic() + timeoutMs;
    while (standing.lead !== to) {
      if (given.aborted || clock.monotonic() > deadline) return false;
      await standing.pause(Math.min(heartbeatMs, LOOK_MS));
    }
    log.info("leadership transfer finished", { ...local, "new-leader-member-id": hex(to) });
    return true;
  }
}
