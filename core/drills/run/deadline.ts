/** A time limit that grows on a busy computer, so that other programs' load does not fail a drill or a lesson. */
import type { Clock, Timer } from "../../base/platform/clock.ts";

/** Up to this much of a limit is for computing, such as the start of a process. The rest is for timers. */
const WORK_MS = 5000;
/** With less than this share of a core, the lab cannot keep a leader anyway. */
const SLOWDOWN_MAX = 40;
/** Longer than a scheduler's time slice, or the sample would miss the turns of other programs. */
const SAMPLE_MS = 30;
/** A longer gap between two readings of the clock means that the thread was not running. */
const GAP_MS = 0.5;
const POLL_MS = 1000;

/** How long a thread wanted to run, and how much of that it ran. */
export interface CpuSample {
  readonly wantedMs: number;
  readonly ranMs: number;
}

/**
 * Spins briefly. The load average is no substitute: it lags by a minute, and Windows has none. Nor is the idle time of
 * `os.cpus()`, which ignores a container's CPU limit.
 */
function sampleCpu(): CpuSample {
  const start = performance.now();
  let [last, ranMs] = [start, 0];
  while (last - start < SAMPLE_MS) {
    const now = performance.now();
    if (now - last < GAP_MS) ranMs += now - last;
    last = now;
  }
  return { wantedMs: last - start, ranMs };
}

/** How a limit grows. */
export interface Growth {
  /** When the first sample is taken, and the least time between two samples. Both are fractions of the limit. */
  readonly sampling: { readonly first: number; readonly interval: number };
  /** @param slowdown 1 with a free core, and 2 with half of a core */
  extend(limitMs: number, slowdown: number): number;
}

/** For a limit that a wrong solution reaches, so that a learner waits for it. It costs nothing until it is over. */
export const CHECK: Growth = {
  sampling: { first: 1, interval: 0 },
  extend: (limitMs, slowdown) =>
    limitMs + Math.min(limitMs, WORK_MS) * (Math.min(SLOWDOWN_MAX, Math.round(slowdown)) - 1),
};

/**
 * For a limit that only a hang should reach. Load at any time of the wait extends it. With two thirds of a core or less,
 * it is four times as long. It grows no further, so that a hang is also reported on a computer that is always busy.
 */
export const HANG: Growth = {
  sampling: { first: 0.1, interval: 0.1 },
  extend: (limitMs, slowdown) => limitMs * Math.min(4, 1 + 6 * (slowdown - 1)),
};

export class Deadline {
  private readonly startedAt: number;
  private nextSampleMs: number;
  private wantedMs = 0;
  private ranMs = 0;

  /** @param limitMs the limit on a computer with a free core */
  constructor(
    private readonly clock: Clock,
    private readonly limitMs: number,
    private readonly growth: Growth = CHECK,
    private readonly sample: () => CpuSample = sampleCpu,
  ) {
    this.startedAt = clock.monotonic();
    this.nextSampleMs = limitMs * growth.sampling.first;
  }

  hasPassed(): boolean {
    const { limitMs, growth } = this;
    const elapsedMs = this.clock.monotonic() - this.startedAt;
    if (elapsedMs >= this.nextSampleMs) {
      const { wantedMs, ranMs } = this.sample();
      this.wantedMs += wantedMs;
      this.ranMs += ranMs;
      this.nextSampleMs = elapsedMs + limitMs * growth.sampling.interval;
    }
    return elapsedMs >= limitMs && elapsedMs >= growth.extend(limitMs, this.wantedMs / this.ranMs);
  }

  /** For a caller that does not poll. */
  whenPassed(fire: () => void): Timer {
    const check = (): void => {
      if (this.hasPassed()) fire();
      else timer = this.clock.after(POLL_MS, check);
    };
    let timer = this.clock.after(POLL_MS, check);
    return { cancel: () => timer.cancel() };
  }
}
