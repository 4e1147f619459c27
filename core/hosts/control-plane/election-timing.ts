/** The timing of leader election: its flags, the scheduler's equivalent fields, and upstream's validation. Pure. */
import { DEFAULT_TIMING, type ElectionTiming } from "../../kubernetes/controllers/leader.ts";
import { formatDuration } from "../../programs/go/duration.ts";
import { durationFlag } from "./flags.ts";

/** The flags, by the field of leaderElection in a KubeSchedulerConfiguration. */
export const TIMING_FLAGS = {
  leaseDuration: "leader-elect-lease-duration",
  renewDeadline: "leader-elect-renew-deadline",
  retryPeriod: "leader-elect-retry-period",
} as const;

/** client-go's JitterFactor */
const JITTER = 1.2;

/** @throws StartupError if a flag is not a duration */
export function electionTiming(flags: ReadonlyMap<string, string>): ElectionTiming {
  return {
    leaseMs: durationFlag(flags, TIMING_FLAGS.leaseDuration, DEFAULT_TIMING.leaseMs),
    renewMs: durationFlag(flags, TIMING_FLAGS.renewDeadline, DEFAULT_TIMING.renewMs),
    retryMs: durationFlag(flags, TIMING_FLAGS.retryPeriod, DEFAULT_TIMING.retryMs),
  };
}

/** Why client-go refuses the timing; undefined if it accepts it. */
export function timingProblem({ leaseMs, renewMs, retryMs }: ElectionTiming): string | undefined {
  if (leaseMs <= renewMs) return "leaseDuration must be greater than renewDeadline";
  if (renewMs <= JITTER * retryMs) return "renewDeadline must be greater than retryPeriod*JitterFactor";
  const [zero] = Object.keys(TIMING_FLAGS).filter((_, at) => [leaseMs, renewMs, retryMs][at]! <= 0);
  return zero && `${zero} must be greater than zero`;
}

/** Why the scheduler refuses the timing when it has a configuration file; undefined if it accepts it. */
export function configuredTimingProblem({ leaseMs, renewMs, retryMs }: ElectionTiming): string | undefined {
  const invalid = (field: string, ms: number, why: string): string =>
    `leaderElection.${field}: Invalid value: "${formatDuration(ms * 1e6)}": ${why}`;
  const problems = [
    ...Object.entries({ leaseDuration: leaseMs, renewDeadline: renewMs, retryPeriod: retryMs }).flatMap(([field, ms]) =>
      ms > 0 ? [] : invalid(field, ms, "must be greater than zero"),
    ),
    ...(leaseMs > renewMs ? [] : [invalid("leaseDuration", renewMs, "must be greater than `RenewDeadline`")]),
  ];
  return problems.length > 1 ? `[${problems.join(", ")}]` : problems[0];
}
