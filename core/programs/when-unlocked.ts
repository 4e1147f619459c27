/** Waits for another process to release a database lock, as etcd's own tools do, unless the program is interrupted. */
import { nodeClock } from "../base/platform/node/clock.ts";
import { untilUnlocked, type LockWaitOptions } from "../base/platform/until-unlocked.ts";
import { interruption } from "./long-work.ts";
import type { ProgramIo } from "./program.ts";

/**
 * @throws ExitError without a message if interrupted, because etcd's tools do not catch the signal; DiskError
 * EWOULDBLOCK after `limitMs`
 */
export async function whenUnlocked<T>(
  io: ProgramIo,
  open: () => Promise<T>,
  patience: Pick<LockWaitOptions, "late" | "limitMs"> = {},
): Promise<T> {
  try {
    return await untilUnlocked(open, { clock: nodeClock, signal: io.signal, ...patience });
  } catch (error) {
    if (io.signal.aborted) throw interruption(error);
    throw error;
  }
}
