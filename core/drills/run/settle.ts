/** Waits for checks to pass, for as long as something in the lab could still make them. */
import type { Clock } from "../../base/platform/clock.ts";
import type { CheckSpec } from "../checks/evaluate.ts";
import { CHECK, type CpuSample, Deadline } from "./deadline.ts";
import { pause } from "./waiting.ts";

/** Covers the gaps that no state shows, such as the one before the kubelet notices a changed manifest. */
const QUIET_MS = 1500;
/** The pause between two rounds grows with the wait, because most checks that will pass do so early. */
const PAUSE_MS = { min: 300, max: 2000, shareOfWait: 0.2 };

export interface SettleOptions {
  readonly checks: readonly CheckSpec[];
  /** @returns those that fail */
  readonly evaluate: (checks: readonly CheckSpec[]) => Promise<readonly CheckSpec[]>;
  /** The names of what is starting, stopping or about to run. */
  readonly underWay: () => Promise<readonly string[]>;
  /** How long to wait for the next of them to finish. A member without quorum, for one, never does. */
  readonly limitMs: number;
  readonly clock: Clock;
  readonly isCancelled: () => boolean;
  /** Replaces the measurement of the computer's load. */
  readonly sampleCpu?: () => CpuSample;
}

/** Unless it is cancelled, the last evaluation of every check is from the last round. */
export async function settle(options: SettleOptions): Promise<void> {
  const { checks, evaluate, clock, isCancelled } = options;
  const patience = new Patience(options);
  const startedAt = clock.monotonic();
  let failing = await evaluate(checks);
  while (failing.length > 0 && !isCancelled()) {
    const { min, max, shareOfWait } = PAUSE_MS;
    await pause(clock, Math.min(max, Math.max(min, shareOfWait * (clock.monotonic() - startedAt))));
    const isLast = await patience.hasEnded(failing);
    const repeated = failing;
    failing = await evaluate(repeated);
    if (failing.length > 0 && !isLast) continue;
    // The others passed a while ago, perhaps on a process that has been replaced since.
    const regressed = await evaluate(checks.filter((check) => !repeated.includes(check)));
    // A check that has only just begun or ceased to pass shows that the lab is still changing.
    const hasChanged = regressed.length > 0 || failing.length < repeated.length;
    if (isLast && (!hasChanged || patience.isSpent)) return;
    failing = [...failing, ...regressed];
  }
}

class Patience {
  /** The limit has passed, as opposed to the lab having become quiet. */
  isSpent = false;
  private limit: Deadline;
  private quiet: Deadline | undefined;
  private failing = "";
  private active: readonly string[] = [];
  private readonly finished = new Set<string>();

  constructor(private readonly options: SettleOptions) {
    this.limit = this.deadline(options.limitMs);
  }

  async hasEnded(failing: readonly CheckSpec[]): Promise<boolean> {
    const { limitMs, underWay } = this.options;
    const active = await underWay();
    // Only the first time counts as progress, or a crash loop would never end the wait.
    for (const name of this.active.filter((one) => !active.includes(one) && !this.finished.has(one))) {
      this.finished.add(name);
      this.limit = this.deadline(limitMs);
    }
    this.active = active;
    const ids = failing.map(({ id }) => id).join();
    if (active.length > 0 || failing.some(({ kind, args }) => kind.lags?.(args) === true)) this.quiet = undefined;
    else if (this.quiet === undefined || ids !== this.failing) this.quiet = this.deadline(QUIET_MS);
    this.failing = ids;
    this.isSpent = this.limit.hasPassed();
    return this.isSpent || this.quiet?.hasPassed() === true;
  }

  private deadline(limitMs: number): Deadline {
    return new Deadline(this.options.clock, limitMs, CHECK, this.options.sampleCpu);
  }
}
