/** Progress and cancellation of long work. */
import { yieldIfDue } from "../../base/platform/time-slice.ts";
import type { BackupProgress } from "../../contract/backups/report.ts";

export interface Task {
  readonly signal?: AbortSignal;
  readonly onProgress?: (progress: BackupProgress) => void;
}

/**
 * Call this in every iteration of a long loop, and await the result. Every few milliseconds it reports progress and
 * lets the event loop run, which is also when a cancellation arrives.
 * @throws the signal's reason
 */
export function checkpoint(
  task: Task,
  phase: BackupProgress["phase"],
  done: number,
  total: number,
): Promise<void> | undefined {
  return yieldIfDue()?.then(() => {
    task.signal?.throwIfAborted();
    task.onProgress?.({ phase, done, total });
  });
}
