/** Checks the free space and the speed of a disk. */
import { randomBytes } from "node:crypto";
import { open, statfs } from "node:fs/promises";
import { join } from "node:path";
import { formatBytes } from "../base/text/numbers.ts";
import type { SelfTestOutcome } from "../contract/self-test/report.ts";
import { FREE_SPACE } from "./causes.ts";
import { failed, passed } from "./outcome.ts";

/** A new lab is smaller, but the test must not take the last space from a lab that is running. */
const NEEDED_BYTES = 100e6;
/** What the teacher's guide asks for, to run the largest labs. */
const ADVISED_BYTES = 2e9;
const SYNCS = 50;
const SYNCING_MS_MAX = 3000;
/** Half of etcd's default heartbeat interval. */
const SLOW_MS = 50;
/** Half of etcd's default election timeout: a candidate and its voter each sync before a vote counts. */
const TOO_SLOW_MS = 500;

/** @returns undefined on a file system that reports no numbers */
export async function freeBytes(directory: string): Promise<number | undefined> {
  const disk = await statfs(directory).catch(() => undefined);
  return disk === undefined || disk.blocks === 0 ? undefined : disk.bavail * disk.bsize;
}

/** @param elsewhere how to choose another directory */
export function judgeSpace(free: number | undefined, elsewhere: string): SelfTestOutcome {
  if (free === undefined) return passed("It is writable. Its file system does not report the free space.");
  if (free >= ADVISED_BYTES) return passed(`It is writable, and ${formatBytes(free)} are free.`);
  if (free >= NEEDED_BYTES)
    return passed(
      `It is writable, but only ${formatBytes(free)} are free. Large labs can need ${formatBytes(ADVISED_BYTES)}.`,
    );
  return failed(
    `The disk is full: ${formatBytes(free)} are free, and a lab needs ${formatBytes(NEEDED_BYTES)}.`,
    `${FREE_SPACE} ${elsewhere}`,
  );
}

export interface SyncTimes {
  readonly fsyncMedianMs: number;
  readonly fsyncSlowestMs: number;
}

/** Appends and syncs small records, as a member does with its WAL. */
export async function measureSyncs(directory: string): Promise<SyncTimes> {
  const file = await open(join(directory, "fsync"), "wx");
  const times: number[] = [];
  try {
    const deadline = performance.now() + SYNCING_MS_MAX;
    do {
      await file.write(randomBytes(4096));
      const began = performance.now();
      await file.datasync();
      times.push(Number((performance.now() - began).toFixed(2)));
    } while (times.length < SYNCS && performance.now() < deadline);
  } finally {
    await file.close();
  }
  times.sort((a, b) => a - b);
  return { fsyncMedianMs: times[(times.length - 1) >> 1]!, fsyncSlowestMs: times.at(-1)! };
}

export function judgeSyncs({ fsyncMedianMs, fsyncSlowestMs }: SyncTimes, elsewhere: string): SelfTestOutcome {
  const measured = `fsync takes ${fsyncMedianMs} ms (median), and at most ${fsyncSlowestMs} ms.`;
  if (fsyncMedianMs >= TOO_SLOW_MS)
    return failed(
      `The disk is too slow for elections: ${measured}`,
      `Stop the programs that keep the disk busy, and avoid network drives. ${elsewhere}`,
    );
  return passed(fsyncMedianMs >= SLOW_MS ? `${measured} Labs will be slow on this disk.` : measured);
}
