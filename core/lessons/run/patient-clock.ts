/**
 * The clock for deadlines that only a hang should reach. It runs slower while the computer has no CPU time to spare,
 * because a lab that makes no progress is then probably just waiting for its turn.
 */
import { cpus } from "node:os";
import type { Clock, Timer } from "../../base/platform/clock.ts";

/** Since the computer started, for all cores. */
export interface CpuTime {
  readonly idleMs: number;
  readonly totalMs: number;
}

/** It is finite, so that a hang is also reported on a computer that is always busy. */
const SLOWDOWN = 4;
const IDLE_SHARE_MIN = 0.1;
const SAMPLE_MS = 1000;

/** Not the load average, which lags by a minute, and which Windows lacks. */
function readCpuTime(): CpuTime {
  const cores = cpus().map(({ times }) => times);
  return {
    idleMs: cores.reduce((sum, { idle }) => sum + idle, 0),
    totalMs: cores.reduce((sum, { idle, user, nice, sys, irq }) => sum + idle + user + nice + sys + irq, 0),
  };
}

export class PatientClock {
  private elapsedMs = 0;
  private sample: { readonly at: number; readonly cpu: CpuTime };

  constructor(
    private readonly clock: Clock,
    private readonly readCpu: () => CpuTime = readCpuTime,
  ) {
    this.sample = { at: clock.monotonic(), cpu: readCpu() };
  }

  /** Advances about once a second. */
  monotonic(): number {
    const before = this.sample;
    const at = this.clock.monotonic();
    if (at - before.at < SAMPLE_MS) return this.elapsedMs;
    const cpu = this.readCpu();
    const isBusy = cpu.idleMs - before.cpu.idleMs < IDLE_SHARE_MIN * (cpu.totalMs - before.cpu.totalMs);
    this.sample = { at, cpu };
    this.elapsedMs += (at - before.at) / (isBusy ? SLOWDOWN : 1);
    return this.elapsedMs;
  }

  after(delayMs: number, fire: () => void): Timer {
    const deadline = this.monotonic() + delayMs;
    const check = (): void => {
      if (this.monotonic() >= deadline) fire();
      else timer = this.clock.after(SAMPLE_MS, check);
    };
    let timer = this.clock.after(SAMPLE_MS, check);
    return { cancel: () => timer.cancel() };
  }
}
