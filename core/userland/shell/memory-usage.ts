/**
 * Who has taken the memory. The programs of all hosts live in the lab's own process, which must not end over one of them: as Linux does,
 * the lab kills the greedy one. What the process grew by since anybody last looked is put down to whoever looks now, and the busy look most often.
 */
import { getHeapStatistics } from "node:v8";

const LOOK_MS = 50;
const GIB = 1024 ** 3;

let lookedAt = 0;
let before: number | undefined;

export class Appetite {
  private taken = 0;

  /** Memory is short, and much of it was taken by this one. */
  get isTooGreat(): boolean {
    const now = performance.now();
    if (now - lookedAt < LOOK_MS) return false;
    const { used_heap_size: heap, external_memory: buffers, heap_size_limit: limit } = getHeapStatistics();
    const used = heap + buffers;
    // after a quiet time nobody knows who it was
    if (before !== undefined && now - lookedAt < 1000) this.taken = Math.max(0, this.taken + used - before);
    [lookedAt, before] = [now, used];
    const most = Math.min(GIB, limit / 2);
    return used > most && this.taken > most / 4;
  }
}
