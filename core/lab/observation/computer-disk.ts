/**
 * Observes whether the computer's own disk is full. A member reports that as it reports the fault "full disk", so the
 * verdict comes from a write by the lab, which no fault affects.
 */
import { randomBytes } from "node:crypto";
import { mkdirSync, rmSync, statfsSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import type { Clock, Timer } from "../../base/platform/clock.ts";
import { isOutOfSpace } from "../../base/platform/errno-text.ts";

const CHECK_MS = 1000;
const PROBE_BYTES = 256 * 1024;
/** With more free space than this, and no failed write, the disk is not probed. */
const LOW_BYTES = 4 * PROBE_BYTES;

export interface ComputerDiskOptions {
  readonly directory: string;
  readonly clock: Clock;
  /** How many of the lab's own writes have found no space. A quota shows only in this way. */
  readonly failedWrites: () => number;
  readonly onChange: (isFull: boolean) => void;
}

export class ComputerDisk {
  private isFull = false;
  private failedWrites = 0;
  private timer: Timer | undefined;

  constructor(private readonly options: ComputerDiskOptions) {}

  start(): void {
    this.timer = this.options.clock.after(CHECK_MS, () => {
      this.check();
      this.start();
    });
  }

  /** Checks once more, because a script can end between two checks. */
  close(): void {
    if (this.timer === undefined) return;
    this.timer.cancel();
    this.check();
  }

  private check(): void {
    const [before, wasFull] = [this.failedWrites, this.isFull];
    this.failedWrites = this.options.failedWrites();
    try {
      const { bavail, bsize, blocks } = statfsSync(this.options.directory);
      if (wasFull || this.failedWrites > before || (blocks > 0 && bavail * bsize < LOW_BYTES)) this.probe();
      this.isFull = false;
    } catch (error) {
      // Any other error, such as of a directory that was deleted, says nothing about space.
      this.isFull = isOutOfSpace(error);
    }
    if (this.isFull !== wasFull) this.options.onChange(this.isFull);
  }

  /** The bytes are random, because a file system may compress. */
  private probe(): void {
    const path = join(this.options.directory, "run", "space-probe");
    try {
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, randomBytes(PROBE_BYTES));
    } finally {
      rmSync(path, { force: true });
    }
  }
}
