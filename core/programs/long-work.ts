/**
 * Runs work that walks a whole database. In a lab, programs share one thread with the UI backend and all terminals, so
 * such work runs in time slices, and stops on Ctrl-C.
 */
import type { Disk, DiskFile } from "../base/platform/disk.ts";
import { yieldIfDue } from "../base/platform/time-slice.ts";
import { ExitError } from "./cobra/command.ts";
import type { ProgramIo } from "./program.ts";

/** A computation that yields wherever it may be paused. */
export type Steps<T> = Generator<undefined, T>;

/** The exit code after an interrupt. */
const ENDED_BY_SIGNAL = 130;
/** Items that are sorted in one step. */
const SORTED_RUN = 2048;

/** It has no message, because etcd's tools do not catch the signal. */
export const interruption = (cause?: unknown): ExitError => new ExitError(ENDED_BY_SIGNAL, "", { cause });

/** @returns a promise to await if the time slice is used up. It rejects if the program was interrupted. */
export function pauseIfDue(io: ProgramIo | undefined): Promise<void> | undefined {
  return yieldIfDue()?.then(async () => {
    await io?.job?.heed();
    if (io?.signal.aborted === true) throw interruption();
  });
}

/** @param io the program that may be interrupted, if any */
export async function runSteps<T>(io: ProgramIo | undefined, steps: Steps<T>): Promise<T> {
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
    const pause = pauseIfDue(io);
    if (pause !== undefined) await pause;
  }
}

/** A stable merge sort. One call of `sort` takes half a second for the keys of a large cluster. */
export function* sortedInSteps<T>(items: readonly T[], compare: (a: T, b: T) => number): Steps<T[]> {
  if (items.length <= SORTED_RUN) return items.toSorted(compare);
  const middle = items.length >>> 1;
  const left = yield* sortedInSteps(items.slice(0, middle), compare);
  const right = yield* sortedInSteps(items.slice(middle), compare);
  const merged: T[] = [];
  for (let l = 0, r = 0; merged.length < items.length;) {
    if (merged.length % SORTED_RUN === 0) yield;
    const takesLeft = r === right.length || (l < left.length && compare(left[l]!, right[r]!) <= 0);
    merged.push(takesLeft ? left[l++]! : right[r++]!);
  }
  return merged;
}

/**
 * A disk whose page reads fail once the program is interrupted. This stops etcd's storage code, which yields by itself
 * but takes no signal. It leaves the files as a failed read would.
 */
export function interruptibleDisk(disk: Disk, { signal }: ProgramIo): Disk {
  const guarded = (file: DiskFile): DiskFile => {
    const readSync = file.readSync.bind(file);
    file.readSync = (target, position) => {
      if (signal.aborted) throw interruption();
      return readSync(target, position);
    };
    return file;
  };
  return { ...disk, open: async (path, mode) => guarded(await disk.open(path, mode)) };
}
