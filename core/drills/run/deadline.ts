/** A time limit that grows on a busy computer, so that other programs' load does not decide a drill's result. */
import type { Clock } from "../../base/platform/clock.ts";

/** Up to this much of a limit is for computing, such as the start of a process. The rest is for timers. */
const WORK_MS = 5000;
/** With less than this share of a core, the lab cannot keep a leader anyway. */
const SLOWDOWN_MAX = 40;
/** Longer than a scheduler's time slice, or the sample would miss the turns of other programs. */
const SAMPLE_MS = 30;
/** A longer gap between two readings of the clock means that the thread was not running. */
const GAP_MS = 0.5;

/** How long a thread wanted to run, and how much of that it ran. */
export interface CpuSample {
  readonly wantedMs: number;
  readonly ranMs: number;
}

/** Spins briefly. The load average is no substitute: it lags by a minute, and Windows has none. */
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

export class Deadline {
  private readonly startedAt: number;
  private wantedMs = 0;
  private ranMs = 0;

  /** @param limitMs the limit on a computer with a free core */
  constructor(
    private readonly clock: Clock,
    private readonly limitMs: number,
    private readonly sample: () => CpuSample = sampleCpu,
  ) {
    this.startedAt = clock.monotonic();
  }

  /** Costs nothing until `limitMs` is over. */
  hasPassed(): boolean {
    const elapsedMs = this.clock.monotonic() - this.startedAt;
    if (elapsedMs < this.limitMs) return false;
    const { wantedMs, ranMs } = this.sample();
    this.wantedMs += wantedMs;
    this.ranMs += ranMs;
    const slowdown = Math.min(SLOWDOWN_MAX, Math.round(this.wantedMs / this.ranMs));
    return elapsedMs >= this.limitMs + Math.min(this.limitMs, WORK_MS) * (slowdown - 1);
  }
}
