/** Leadership as a member must be sure of it before it acts in its name, and as it is handed to another one. */
import type { Clock } from "../../base/platform/clock.ts";
import { type Log, hex } from "./log.ts";
import type { RaftLoop } from "./raft-loop.ts";
import type { ReadIndex } from "./read-index.ts";
import type { Standing } from "./standing.ts";

/** Looked for so often whether the other one leads, ms. */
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

  /** A leader that has not ticked for a while may be one no more: it asks the others first. */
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
   * Hands it to another member and waits until that one has it.
   * @param given ends the wait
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
