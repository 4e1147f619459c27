/**
 * Keeps the memory of a long-running lab near its live data. V8 lets the old generation grow up to fourfold before a full
 * collection, which can take many minutes. The garbage keeps its buffers meanwhile, and malloc keeps their peak for good.
 * A lower growth factor costs a burst of work more time than a collection per minute does.
 */
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";

const EVERY_MS = 60_000;

/** A launcher cannot pass the flag, because no launcher starts the desktop app. */
function garbageCollector(): () => void {
  setFlagsFromString("--expose-gc");
  const collect = runInNewContext("gc") as () => void;
  // V8 rejects a code cache that was made with other flags.
  setFlagsFromString("--no-expose-gc");
  return collect;
}

export function collectGarbageRegularly(): void {
  let collect: (() => void) | undefined;
  setInterval(() => (collect ??= garbageCollector())(), EVERY_MS).unref();
}
