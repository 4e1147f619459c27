/** Waits for another process to release a database lock, as etcd's own tools do, unless the program is interrupted. */
import { nodeClock } from "../base/platform/node/clock.ts";
import { untilUnlocked, type LockWaitOptions } from "../base/platform/until-unlocked.ts";
import { ExitError } from "./cobra/command.ts";
import type { ProgramIo } from "./program.ts";

/** Of a program that a signal ended. */
const ENDED_BY_SIGNAL = 130;

/**
 * @throws ExitError when it was interrupted, without a word, as etcd's do not catch the signal; DiskError EWOULDBLOCK
 *   after `limitMs`
 */
export async function whenUnlocked<T>(
  io: ProgramIo,
  open: () => Promise<T>,
  patience: Pick<LockWaitOptions, "late" | "limitMs"> = {},
): Promise<T> {
  try {
    return await untilUnlocked(open, { clock: nodeClock, signal: io.signal, ...patience });
  } catch (error) {
    if (io.signal.aborted) throw new ExitError(ENDED_BY_SIGNAL, "", { cause: error });
    throw error;
  }
}
