/** Checks that a Kubernetes lab fits into the memory. */
import { freemem, totalmem } from "node:os";
import { formatBytes } from "../base/text/numbers.ts";
import type { SelfTestOutcome } from "../contract/self-test/report.ts";
import { FREE_MEMORY } from "./causes.ts";
import { cgroupUsedBytes } from "./cgroup.ts";
import { failed, passed } from "./outcome.ts";

/** A kubeadm lab with three hosts and no UI starts in about 360 MB on Linux, and then grows. */
const NEEDED_BYTES = 500e6;

export interface Memory {
  readonly totalMemoryBytes: number;
  readonly freeMemoryBytes: number;
}

/**
 * process.availableMemory() is not used, because in a container it counts the file cache as used.
 * @param root the directory that contains `proc` and `sys`
 */
export function measureMemory(root = "/"): Memory {
  const limit = process.constrainedMemory() || Infinity;
  if (limit >= totalmem()) return { totalMemoryBytes: totalmem(), freeMemoryBytes: freemem() };
  const belowLimit = Math.max(0, limit - (cgroupUsedBytes(root) ?? 0));
  return { totalMemoryBytes: limit, freeMemoryBytes: Math.min(freemem(), belowLimit) };
}

export function judgeMemory({ totalMemoryBytes, freeMemoryBytes }: Memory, platform: string): SelfTestOutcome {
  const measured = `${formatBytes(freeMemoryBytes)} of ${formatBytes(totalMemoryBytes)} are free`;
  // On macOS, the free memory excludes the caches that the system gives up on demand, so it is low on a healthy Mac.
  const isMac = platform === "darwin";
  if ((isMac ? totalMemoryBytes : freeMemoryBytes) >= NEEDED_BYTES)
    return passed(`${measured}${isMac ? ", and macOS frees its caches on demand" : ""}.`);
  return failed(
    `There is too little memory: ${measured}, and a Kubernetes lab needs ${formatBytes(NEEDED_BYTES)}.`,
    FREE_MEMORY,
  );
}
