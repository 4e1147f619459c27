/**
 * Estimates how much memory a shell has allocated. The programs of all hosts run in the lab's own process, which must
 * not crash because of one of them, so the lab kills the offender, like Linux's OOM killer. Memory growth since the
 * last check is attributed to the current caller; busy shells check most often.
 */
import { getHeapStatistics } from "node:v8";

const LOOK_MS = 50;
const GIB = 1024 ** 3;

let lookedAt = 0;
let before: number | undefined;

export class MemoryUsage {
  private taken = 0;

  /** Whether memory is low and this shell has allocated a large part of it. */
  get isExcessive(): boolean {
    const now = performance.now();
    if (now - lookedAt < LOOK_MS) return false;
    const { used_heap_size: heap, external_memory: buffers, heap_size_limit: limit } = getHeapStatistics();
    const used = heap + buffers;
    // after an idle period, the growth cannot be attributed
    if (before !== undefined && now - lookedAt < 1000) this.taken = Math.max(0, this.taken + used - before);
    [lookedAt, before] = [now, used];
    const most = Math.min(GIB, limit / 2);
    return used > most && this.taken > most / 4;
  }
}
