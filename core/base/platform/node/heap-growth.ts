/**
 * Keeps the heap of the lab's process near its live data. V8 otherwise chooses the limit from the measured speed of its
 * collector. On a busy computer the heap then doubles now and then, and the process keeps a part of that memory.
 */
import { setFlagsFromString } from "node:v8";

/**
 * V8 rejects a code cache that was made with other flags. By this time the program has loaded its startup code, and the
 * launcher has saved its cache (tools/launcher-caches.cjs).
 */
const AFTER_STARTUP_MS = 10_000;

/** The flag is set here because a launcher does not start the desktop app, and short commands are faster without it. */
export function limitHeapGrowth(): void {
  setTimeout(() => setFlagsFromString("--heap-growing-percent=20"), AFTER_STARTUP_MS).unref();
}
